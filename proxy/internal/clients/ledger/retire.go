package ledger

import (
	"maps"
	"slices"
	"time"

	"github.com/gangway-serving/gangway/internal/wire/valkeyerror"
	"github.com/gangway-serving/gangway/proxy/internal/clients/ratelimit"
)

// This file ends running totals: when their period is long over, when memory is short, and when the data plane stops.

// closeWait is how long a data plane that stops waits for a store that may only be restarting.
const closeWait = time.Minute

// isShortOfMemory leaves room for the rows that arrive until the next sync. It requires the lock.
func (l *Ledger) isShortOfMemory(s *sheet) bool { return *l.memoryOf(s) > l.maxMemory/4*3 }

// dropOld removes the rosters and sheets that have expired. Without a store, the oldest days also make room for new ones.
func (l *Ledger) dropOld(now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.rosters, func(month time.Time, _ *roster) bool { return now.After(rosterExpiry(month)) })
	maps.DeleteFunc(l.storedSpellings, func(_ policyMonth, s rosterSpellings) bool { return now.After(s.expires) })
	if l.store == nil {
		l.forgetOldNames(now)
	}
	for _, s := range l.oldestFirst() {
		isOfDroppedDay := !s.forBudget && !s.end().After(l.since) // The figures of a day are right only together.
		clientsLackRoom := !s.ofUsers && l.isShortOfMemory(s)
		makesRoom := l.store == nil && now.After(s.end()) && (clientsLackRoom || isOfDroppedDay)
		if !makesRoom && now.Before(s.expires()) {
			continue
		}
		l.remove(s)
		if !s.forBudget && s.end().After(l.since) {
			l.since = s.end()
		}
	}
}

// forgetOldNames makes room for today's users by merging the users of the oldest days into spending.OtherUsers. It requires the lock.
func (l *Ledger) forgetOldNames(now time.Time) {
	forgotten := l.namesSince
	for _, s := range l.oldestFirst() {
		hasOldNames := s.ofUsers && !s.forBudget && s.end().After(forgotten) && now.After(s.end())
		isOfMergedDay := s.end().Equal(l.namesSince) // The figures of a day are right only together.
		if hasOldNames && (l.isShortOfMemory(s) || isOfMergedDay) {
			l.moveToOthers(s, Client.isNamedUser)
			s.entries, s.unsent = maps.Collect(maps.All(s.entries)), slices.Clone(s.unsent) // Only copies free the memory.
			l.namesSince = s.end()
		}
	}
}

// retireOld requires the turn, and that all sheets were just flushed.
func (l *Ledger) retireOld(now time.Time) error {
	l.mu.Lock()
	sheets := l.oldestFirst()
	l.mu.Unlock()
	for _, s := range sheets {
		l.mu.Lock()
		isOver, isShort := now.After(s.end().Add(mendingTime)), l.isShortOfMemory(s)
		l.mu.Unlock()
		if !isOver && !isShort {
			continue
		}
		if err := l.retire(s, now); err != nil {
			return err
		}
		l.mu.Lock()
		if isOver && len(s.entries) == 0 && l.sheets[s.page] == s {
			l.remove(s)
		}
		l.mu.Unlock()
	}
	return nil
}

// retire ends the running totals of a sheet that was just flushed, here and in the store. It requires the turn.
func (l *Ledger) retire(s *sheet, now time.Time) error {
	if s.version == 0 {
		return nil
	}
	result, err := l.write(s, 0, now, 0)
	if result == written {
		l.mu.Lock()
		defer l.mu.Unlock()
		l.startAnew(s)
	}
	return err
}

// Close returns when the store has all usage, or will not take it. No request may be open any more.
func (l *Ledger) Close() {
	l.stop()
	l.tasks.Wait()
	if l.store == nil {
		return
	}
	defer l.store.Close()
	for deadline := time.Now().Add(closeWait); ; time.Sleep(syncInterval / 4) {
		err := l.retireAll(time.Now())
		if !l.hasEntries() && (err == nil || !l.background.hasWaiting()) {
			return
		}
		reason := ratelimit.ReasonOf(err)
		needsAdministrator := reason == valkeyerror.AccessDenied || reason == valkeyerror.TLSFailed || reason == valkeyerror.InvalidDatabase
		if needsAdministrator || time.Now().After(deadline) {
			l.log.Error(err, "The data plane stops, although the store may not have all its usage")
			return
		}
	}
}

func (l *Ledger) retireAll(now time.Time) error {
	l.store.turn.Lock()
	defer l.store.turn.Unlock()
	l.distrust()
	if err := l.sendWaiting(now); err != nil {
		return err
	}
	if err := l.registerUsers(now); err != nil {
		return err
	}
	l.mu.Lock()
	sheets := l.oldestFirst()
	l.mu.Unlock()
	for _, s := range sheets {
		if err := l.flush(s, now); err != nil {
			return err
		}
		if err := l.retire(s, now); err != nil {
			return err
		}
	}
	return nil
}

func (l *Ledger) hasEntries() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.clientMemory+l.userMemory > 0
}

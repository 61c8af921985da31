-- buckets.apply for the counter KEYS[1], with the clock of the server.
-- ARGV has five numbers for each bucket: rate per second, capacity, whether it must have room, and what to add to
-- used and to settled. The result is whether there was room, then used and settled of each bucket.
local time = redis.call('TIME')
local now = time[1] + time[2] / 1e6
local stored = redis.call('GET', KEYS[1])
local state = stored and cmsgpack.unpack(stored) or {now, 0, 0, 0, 0, 0, 0}
local elapsed = math.max(0, now - state[1])
state[1] = now

local function argument(bucket, n) return tonumber(ARGV[5 * (bucket - 1) + n]) end
local function add(bucket, used, settled)
  state[2 * bucket + 1] = math.max(0, state[2 * bucket + 1] + settled)
  state[2 * bucket] = math.max(state[2 * bucket + 1], state[2 * bucket] + used)
end

local ok = true
for i = 1, 3 do
  local rate = argument(i, 1)
  add(i, -rate * elapsed, -rate * elapsed)
  if rate > 0 and argument(i, 3) == 1 and state[2 * i] + 1 > argument(i, 2) then ok = false end
end

local lifetime = math.max(1, redis.call('TTL', KEYS[1]))
for i = 1, 3 do
  local rate = argument(i, 1)
  if rate > 0 then
    if ok then add(i, argument(i, 4), argument(i, 5)) end
    lifetime = math.max(lifetime, math.min(math.ceil(state[2 * i] / rate), 365 * 24 * 3600))
  end
end
redis.call('SET', KEYS[1], cmsgpack.pack(state), 'EX', lifetime)

-- The server would cut numbers to integers.
local result = {ok and '1' or '0'}
for i = 2, 7 do result[i] = string.format('%.17g', state[i]) end
return result

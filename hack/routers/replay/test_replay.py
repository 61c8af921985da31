"""Tests of what the figures rest on. make e2e-routers runs them."""

import json
import lzma
import subprocess
import sys
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path

from replay import report, trace, workload
from replay.engine import Engine
from replay.gpus import DENSE_32B, LARGE_CACHE, SMALL_CACHE
from replay.jobs import Job
from replay.offload import BYTES_PER_SECOND, TOKEN_BYTES, with_host_cache
from replay.results import Figures
from replay.routers import GANGWAY, LAST_RELEASE, PEERS
from replay.scenarios import CHAT, SCENARIOS, SMALL_CACHES, TWO_REPLICAS
from replay.simulation import TICK, Simulation
from replay.site import Stats
from replay.trace import Call
from replay.workload import Workload


class OneEngine:
    """A Network without a router."""

    def send(self, now: float, call: int) -> list[int]:
        return [0]

    def released(self, now: float) -> list[tuple[int, list[int]]]:
        return []

    def first_token(self, now: float, call: int) -> None:
        pass

    def end(self, now: float, call: int, cached_tokens: int) -> None:
        pass

    def publish(self, now: float, stats: list[Stats]) -> None:
        pass


class SlowRouter(OneEngine):
    """Buffers the first call until 2 s."""

    def send(self, now: float, call: int) -> list[int]:
        return [0] if call else []

    def released(self, now: float) -> list[tuple[int, list[int]]]:
        return [(0, [0])] if now >= 2 else []


class EngineTest(unittest.TestCase):
    def test_the_wait_in_a_router_counts(self) -> None:
        calls = [Call(0, (0,), 500, 2), Call(1, (1,), 500, 2)]
        figures = Simulation(Workload(calls, {}), [Engine(SMALL_CACHE)], SlowRouter()).run()
        self.assertAlmostEqual(figures.first_token, (2.05 + 0.05) / 2, delta=TICK)

    def test_a_later_turn_finds_the_earlier_one_in_the_cache(self) -> None:
        engine = Engine(SMALL_CACHE)
        calls = [Call(0, (0, 1, 2), 1500, 11), Call(10, (0, 1, 3, 4), 2024, 11)]
        figures = Simulation(Workload(calls, {}), [engine], OneEngine()).run()
        self.assertAlmostEqual(figures.hits, 1024 / 3524)
        self.assertAlmostEqual(figures.first_token, (0.15 + 0.1) / 2)
        self.assertAlmostEqual(figures.later_token, 0.025)
        self.assertAlmostEqual(figures.whole_answer, figures.first_token + 0.25)
        self.assertEqual(engine.stats, Stats(prompt_tokens=3524, cached_tokens=1024, output_tokens=22, answers=2))

    def test_repeated_passes_give_the_figures_of_single_ones(self) -> None:
        calls = workload.prepare(replace(CHAT.traffic, kind="sharing"), None, seed=1).calls[:120]
        for_one_engine = Workload([replace(call, at=call.at * workload.ENGINES) for call in calls], {})
        quick, exact = (
            Simulation(for_one_engine, [engine], OneEngine()).run()
            for engine in (Engine(LARGE_CACHE), Engine(LARGE_CACHE, max_repeats=0))
        )
        for name, value in exact._asdict().items():
            self.assertAlmostEqual(getattr(quick, name) / value, 1, delta=0.01, msg=name)


class HostCacheTest(unittest.TestCase):
    def repeat_prompts(self, host_gib: int) -> Figures:
        """Sends four prompts of 5 GiB to a GPU cache of 8 GiB, and then repeats them. Only the repetitions count."""
        prompts = [tuple(range(40 * i, 40 * i + 40)) for i in range(4)] * 6
        calls = [Call(10 * i, blocks, 20_480, 5) for i, blocks in enumerate(prompts)]
        engine = Engine(with_host_cache(DENSE_32B._replace(cache_tokens=32_768), host_gib))
        return Simulation(Workload(calls, {}), [engine], OneEngine()).run()

    def test_an_evicted_prompt_returns_in_the_time_of_its_copy(self) -> None:
        figures, copy_seconds = self.repeat_prompts(host_gib=32), 20_480 * TOKEN_BYTES / BYTES_PER_SECOND
        self.assertGreater(figures.hits, 0.99)
        self.assertAlmostEqual(figures.first_token, copy_seconds + 0.012, delta=0.003)

    def test_a_cache_no_larger_than_that_of_the_gpus_gains_nothing(self) -> None:
        self.assertEqual(self.repeat_prompts(host_gib=8).hits, 0)


class TraceTest(unittest.TestCase):
    def write(self, *more_lines: str, requests: int = 20) -> Path:
        rows = [{"timestamp": 100 * i, "output_length": i + 1, "hash_ids": [i % 2, 7]} for i in range(requests)]
        file = Path(self.enterContext(tempfile.TemporaryDirectory())) / "trace.jsonl"
        file.write_text("\ufeff" + "\r\n".join([*map(json.dumps, rows), "", *more_lines]))
        return file

    def test_a_block_is_equal_only_after_an_equal_prefix(self) -> None:
        self.assertEqual([call.blocks for call in trace.read(self.write())[:3]], [(0, 1), (2, 3), (0, 1)])

    def test_a_trace_can_be_compressed(self) -> None:
        plain = self.write()
        packed = plain.with_suffix(".jsonl.xz")
        packed.write_bytes(lzma.compress(plain.read_bytes()))
        self.assertEqual(trace.read(packed), trace.read(plain))
        packed.write_bytes(plain.read_bytes())
        with self.assertRaisesRegex(trace.BadTraceError, "cannot read the trace"):
            trace.read(packed)

    def test_seeds_shift_exact_times_a_little(self) -> None:
        calls = trace.read(self.write())
        first, second = (trace.spread_over_ticks(calls, seed) for seed in (1, 2))
        self.assertNotEqual(first, second)
        for call, shifted in zip(calls, first, strict=True):
            self.assertAlmostEqual(shifted.at, call.at, delta=0.1)

    def test_an_error_names_its_line(self) -> None:
        start = '{"timestamp": 1, "output_length": 1'
        for line in [
            "[1]",
            "{",
            start + "}",
            start + ', "hash_ids": []}',
            start + ', "hash_ids": [1], "input_length": 513}',
        ]:
            with self.subTest(line), self.assertRaisesRegex(trace.BadTraceError, "trace.jsonl:22: "):
                trace.read(self.write(line))
        with self.assertRaisesRegex(trace.BadTraceError, "has 3 requests"):
            trace.read(self.write(requests=3))

    def test_held_out_traffic_shares_no_request_with_that_for_tuning(self) -> None:
        file = self.write()
        for held_out, outputs in (False, range(1, 11)), (True, range(11, 21)):
            calls = workload.prepare(replace(CHAT.traffic, held_out=held_out), file, seed=1).calls
            self.assertEqual([call.output_tokens for call in calls], list(outputs))


class JobTest(unittest.TestCase):
    def test_a_result_is_shared_only_where_a_router_sees_the_same(self) -> None:
        keys = {(s.name, s.use): Job(s, PEERS[0], 1, None, None).key for s in SCENARIOS}
        self.assertEqual(keys.pop(("ranks", "held out")), keys["sharing", "held out"])
        self.assertEqual(keys.pop(("plain-usage", "held out")), keys["mixed-text", "held out"])
        others = [Job(CHAT, PEERS[0], 2, None, None).key, Job(CHAT, PEERS[1], 1, None, None).key]
        self.assertEqual(len({*keys.values(), *others}), len(keys) + len(others))


class ReportTest(unittest.TestCase):
    def test_ratios_are_to_the_best_peer_of_each_figure(self) -> None:
        def seeds(*times: tuple[float, float]) -> list[Figures]:
            return [Figures(first_token, 0, 0, 0, whole_answer, 0) for first_token, whole_answer in times]

        runs = {
            SMALL_CACHES: {GANGWAY: seeds((2, 8)), LAST_RELEASE: seeds((0.5, 1)), "smg": seeds((1, 8))},
            CHAT: {GANGWAY: seeds((1, 9), (3, 11)), "smg": seeds((8, 5)), "Dynamo": seeds((4, 20))},
            TWO_REPLICAS: {GANGWAY: seeds((3, 1))},
        }
        rows = {report.Row(scenario, "a.jsonl"): routers for scenario, routers in runs.items()}
        lines = [" ".join(line.split()) for line in report.render(rows, "").splitlines()]
        self.assertIn("chat held out a.jsonl 0.50 Dynamo 2.00 smg 2 of 7", lines)
        self.assertIn("geometric mean all 1.00 1.41", lines)
        self.assertIn(f"Gangway ÷ {LAST_RELEASE}, with small caches a.jsonl 4.00", lines)
        self.assertIn("Gangway with two replicas ÷ with one a.jsonl 1.50", lines)


class CommandTest(unittest.TestCase):
    def test_conversations_stay_with_their_caches_and_a_second_run_repeats_nothing(self) -> None:
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        # Three conversations take turns, and each turn adds a block to 20 or more.
        rows = [{"timestamp": i, "output_length": 9, "hash_ids": [i % 3, *range(19 + i % 60 // 3)]} for i in range(120)]
        (folder / "trace").write_text("\n".join(map(json.dumps, rows)))
        command = [sys.executable, "-m", "replay", f"--trace={folder}/trace", f"--results={folder}", "--seeds=1"]
        command += ["--clock=simulated", "--routers=^Gangway$", "--scenarios=^chat$|two-replicas", "--use=held"]
        first, second = (subprocess.run(command, capture_output=True, text=True) for _ in range(2))
        self.assertEqual(first.returncode, 0, first.stderr)
        self.assertNotIn("Triton", first.stdout + first.stderr)
        hits = [float(line.split()[-2]) for line in first.stdout.splitlines() if "held out" in line]
        self.assertEqual([share > 0.8 for share in hits], [True, True], first.stdout)
        self.assertEqual((second.stdout, second.stderr), (first.stdout, ""))

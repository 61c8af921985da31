"""A chat beside a job on vLLM's real scheduler, through two data planes, with and without a queue.

A queue holds requests for as long as it likes, so this runs on the real clock, and not in lockstep.
All situations run at the same time, each on an engine of its own.
"""

import asyncio
import contextlib
import itertools
import json
import logging
import random
import statistics
import subprocess
import time
from collections.abc import Iterator
from dataclasses import dataclass, field

import aiohttp
from aiohttp import web

from replay import programs
from replay.engine import End, Engine
from replay.gpus import DENSE_32B
from replay.trace import BLOCK_TOKENS, Call

CONTROL_PLANE, PORT, ADMIN_PORT = "127.0.2.1:18080", 18081, 18082
DATA_PLANES = ["127.0.2.2", "127.0.2.3"]
PRIORITIES = {"job": 0, "chat": 0, "urgent": 1}
SLOTS = 256
BYTES_PER_TOKEN = 4
JOB_BEGINS, COUNTS_UNTIL, ENDS = 10, 70, 90
"""In seconds. The chats count from the moment at which the job begins."""


@dataclass(frozen=True)
class Situation:
    """The job's answers are no streams."""

    name: str
    workers: int
    prompt_tokens: int
    output_tokens: int
    chat: str = "chat"
    """The client that sends the chats."""


SITUATIONS = [
    Situation("a job that classifies", workers=60, prompt_tokens=4000, output_tokens=1),
    Situation("a job that summarizes", workers=100, prompt_tokens=4000, output_tokens=30),
    Situation("a chat of a higher priority", workers=60, prompt_tokens=4000, output_tokens=1, chat="urgent"),
    Situation("documents of 20,000 tokens", workers=12, prompt_tokens=20_000, output_tokens=1),
]


class Server:
    """The API of an engine. A request says how many tokens its prompt has, and shares no prefix with another."""

    def __init__(self) -> None:
        self.engine = Engine(DENSE_32B, max_repeats=0)
        self._numbers, self._blocks = itertools.count(), itertools.count()
        self._events: dict[int, asyncio.Queue[bool]] = {}
        """By call. An event says whether the answer has ended."""
        self._has_work = asyncio.Event()

    async def work(self) -> None:
        # A pass ends at its own time, even if the one before it was noticed late on a busy machine.
        pass_ends = time.monotonic()
        while True:
            seconds = self.engine.begin_pass()
            if seconds is None:
                self._has_work.clear()
                await self._has_work.wait()
                pass_ends = time.monotonic()
                continue
            pass_ends += seconds
            await asyncio.sleep(pass_ends - time.monotonic())
            for event in self.engine.end_pass():
                self._events[event.call].put_nowait(isinstance(event, End))

    async def metrics(self, _: web.Request) -> web.Response:
        stats = self.engine.stats
        values = {
            "num_requests_running": stats.running,
            "num_requests_waiting": stats.waiting,
            "kv_cache_usage_perc": stats.cache_usage,
            "prompt_tokens_total": stats.prompt_tokens,
            "generation_tokens_total": stats.output_tokens,
        }
        return web.Response(text="".join(f'vllm:{name}{{engine="0"}} {value}\n' for name, value in values.items()))

    async def complete(self, request: web.Request) -> web.StreamResponse:
        body, number = await request.json(), next(self._numbers)
        tokens = len(body["prompt"]) // BYTES_PER_TOKEN
        blocks = tuple(itertools.islice(self._blocks, -(-tokens // BLOCK_TOKENS)))
        events = self._events[number] = asyncio.Queue()
        self.engine.accept(number, Call(time.monotonic(), blocks, tokens, body["max_tokens"]))
        self._has_work.set()
        answer = {"choices": [{"index": 0, "text": "a", "finish_reason": "length"}]}
        if not body["stream"]:
            while not await events.get():
                pass
            return web.json_response(answer)
        response = web.StreamResponse(headers={"Content-Type": "text/event-stream"})
        await response.prepare(request)
        while not await events.get():
            await response.write(b'data: {"choices":[{"index":0,"text":"a","finish_reason":null}]}\n\n')
        await response.write(f"data: {json.dumps(answer)}\n\ndata: [DONE]\n\n".encode())
        return response


@dataclass
class Run:
    situation: Situation
    has_queue: bool
    number: int
    server: Server = field(default_factory=Server)
    waits: list[float] = field(default_factory=list)
    """Of the chats, until their first token."""
    read_tokens: int = 0

    @property
    def host(self) -> str:
        return f"model-{self.number}.test"

    @property
    def engine_ip(self) -> str:
        return f"127.0.3.{self.number}"

    async def ask(self, session: aiohttp.ClientSession, client: str, prompt: int, output: int, stream: bool) -> None:
        text = random.randbytes(prompt * BYTES_PER_TOKEN // 2).hex()
        body = {"model": "llm", "prompt": text, "max_tokens": output, "stream": stream}
        url, sent = f"http://{random.choice(DATA_PLANES)}:{PORT}/v1/completions", time.monotonic()
        headers = {"Host": self.host, "Authorization": f"Bearer {client}"}
        async with session.post(url, json=body, headers=headers, raise_for_status=True) as response:
            await response.content.readany()
            if stream:
                self.waits.append(time.monotonic() - sent)
            await response.read()

    async def keep_busy(self, session: aiohttp.ClientSession) -> None:
        while True:
            await self.ask(session, "job", self.situation.prompt_tokens, self.situation.output_tokens, stream=False)

    async def play(self, session: aiohttp.ClientSession) -> None:
        application = web.Application()
        application.add_routes([web.get("/metrics", self.server.metrics)])
        application.add_routes([web.post("/v1/completions", self.server.complete)])
        runner = web.AppRunner(application, handler_cancellation=True)
        await runner.setup()
        await web.TCPSite(runner, self.engine_ip, PORT).start()
        async with asyncio.TaskGroup() as tasks:
            endless = [tasks.create_task(self.server.work())]
            chats = []
            for second in range(ENDS):
                if second == JOB_BEGINS:
                    self.waits.clear()
                    endless += [tasks.create_task(self.keep_busy(session)) for _ in range(self.situation.workers)]
                if second < COUNTS_UNTIL:
                    chats.append(tasks.create_task(self.ask(session, self.situation.chat, 50, 20, stream=True)))
                await asyncio.sleep(1)
            self.read_tokens = self.server.engine.stats.prompt_tokens
            await asyncio.gather(*chats)
            for task in endless:
                task.cancel()

    def describe_waits(self) -> str:
        p95 = statistics.quantiles(self.waits, n=20, method="inclusive")[-1]
        return f"{statistics.median(self.waits):.1f} s, {p95:.1f} s"


@contextlib.contextmanager
def _gateway(runs: list[Run]) -> Iterator[None]:
    control_plane = programs.build("./hack/routers/queues", "queues")
    data_plane = programs.data_plane(None, simulated_clock=False)
    models = [{"host": r.host, "engine": f"{r.engine_ip}:{PORT}", "slots": SLOTS if r.has_queue else 0} for r in runs]
    setup = {"address": CONTROL_PLANE, "port": PORT, "priorities": PRIORITIES, "models": models}
    with contextlib.ExitStack() as processes:
        server = processes.enter_context(subprocess.Popen([control_plane], stdin=subprocess.PIPE, text=True))
        print(json.dumps(setup), file=server.stdin, flush=True)
        for number, host in enumerate(DATA_PLANES):
            flags = [f"--control-plane={CONTROL_PLANE}", f"--node=ai/llm/pod-{number}", f"--address={host}"]
            flags += [f"--admin-bind-address={host}:{ADMIN_PORT}", "--access-log=off"]
            plane = processes.enter_context(subprocess.Popen([data_plane, *flags], stderr=subprocess.DEVNULL))
            processes.callback(plane.kill)
        yield


async def _await_ready(session: aiohttp.ClientSession, host: str) -> None:
    async with asyncio.timeout(120):
        while True:
            with contextlib.suppress(aiohttp.ClientError):
                async with session.get(f"http://{host}:{ADMIN_PORT}/readyz", raise_for_status=True):
                    return
            await asyncio.sleep(0.1)


async def _play(runs: list[Run]) -> None:
    async with aiohttp.ClientSession(connector=aiohttp.TCPConnector(limit=0)) as session:
        for host in DATA_PLANES:
            await _await_ready(session, host)
        await asyncio.gather(*(run.play(session) for run in runs))


def main() -> None:
    logging.disable(logging.WARNING)  # vLLM warns of all that it lacks to run a model.
    numbers = itertools.count(1)
    twins = [(Run(each, True, next(numbers)), Run(each, False, next(numbers))) for each in SITUATIONS]
    runs = list(itertools.chain.from_iterable(twins))
    with _gateway(runs):
        asyncio.run(_play(runs))
    print("| a chat's first token: median, 95th percentile | with a queue | without | prompts read ÷ no queue |")
    print("|---|---|---|---|")
    for queued, plain in twins:
        waits = f"{queued.describe_waits()} | {plain.describe_waits()}"
        print(f"| {queued.situation.name} | {waits} | {queued.read_tokens / plain.read_tokens:.2f} |")


if __name__ == "__main__":
    main()

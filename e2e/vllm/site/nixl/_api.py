"""The part of NIXL's API that vLLM calls, over TCP.

As with the library, a read runs beside the steps of both engines and gets whatever the memory holds at that moment. A
read or a notification fails if the other agent has vanished, which ends the engine of vLLM 0.10.2.
"""

import ctypes
import json
import queue
import socket
import socketserver
import threading
from collections.abc import Iterable
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass
from typing import Literal

from vllm import envs

Descriptors = list[tuple[int, ...]]  # Each begins with an address and a size.
Span = tuple[int, int]
Prepared = tuple[str, Descriptors]  # With the name of the agent that has the memory.
State = Literal["PROC", "DONE", "ERR"]

ACKNOWLEDGED = b"\n"


@dataclass
class Read:
    agent: str
    remote: list[Span]
    local: list[Span]
    notification: bytes
    posted: Future[None] | None = None


class nixl_agent:  # noqa: N801
    def __init__(self, name: str, config: None) -> None:
        self.name = name
        self.regions: dict[int, memoryview] = {}
        self.peers: dict[str, tuple[str, int]] = {}
        self.notifications: queue.SimpleQueue[tuple[str, bytes]] = queue.SimpleQueue()
        self.reads = ThreadPoolExecutor()
        answer = self._answer

        class Handler(socketserver.BaseRequestHandler):
            def handle(self) -> None:
                answer(self.request)

        self.server = socketserver.ThreadingTCPServer((envs.VLLM_NIXL_SIDE_CHANNEL_HOST, 0), Handler)
        self.server.daemon_threads = True
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def get_reg_descs(self, descs: Descriptors, mem_type: str) -> Descriptors:
        return descs

    get_xfer_descs = get_reg_descs

    def register_memory(self, descs: Descriptors) -> None:
        for address, size, *_ in descs:
            self.regions[address] = memoryview((ctypes.c_char * size).from_address(address)).cast("B")

    def get_agent_metadata(self) -> bytes:
        return json.dumps([self.name, *self.server.server_address]).encode()

    def add_remote_agent(self, metadata: bytes) -> str:
        name, host, port = json.loads(metadata)
        self.peers[name] = host, port
        return str(name)

    def prep_xfer_dlist(self, agent_name: str, descs: Descriptors) -> Prepared:
        return agent_name, descs

    def make_prepped_xfer(
        self,
        operation: Literal["READ"],
        local: Prepared,
        local_indices: Iterable[int],
        remote: Prepared,
        remote_indices: Iterable[int],
        notif_msg: bytes,
    ) -> Read:
        return Read(remote[0], _select(remote[1], remote_indices), _select(local[1], local_indices), notif_msg)

    def transfer(self, handle: Read) -> State:
        handle.posted = self.reads.submit(self._read, handle)
        return "PROC"

    def check_xfer_state(self, handle: Read) -> State:
        assert handle.posted is not None
        if not handle.posted.done():
            return "PROC"
        return "ERR" if handle.posted.exception() else "DONE"

    def release_xfer_handle(self, handle: Read) -> None:
        handle.posted = None

    def send_notif(self, agent_name: str, notif_msg: bytes) -> None:
        self._read(Read(agent_name, [], [], notif_msg))

    def get_new_notifs(self) -> dict[str, list[bytes]]:
        by_sender: dict[str, list[bytes]] = {}
        while not self.notifications.empty():
            sender, message = self.notifications.get()
            by_sender.setdefault(sender, []).append(message)
        return by_sender

    def _memory(self, address: int, size: int) -> memoryview:
        for start, region in self.regions.items():
            if start <= address < address + size <= start + len(region):
                return region[address - start :][:size]
        raise ValueError(f"{size} bytes at {address:#x} are not registered")

    def _read(self, read: Read) -> None:
        with socket.create_connection(self.peers[read.agent]) as connection, connection.makefile("rb") as stream:
            request = [self.name, read.agent, read.remote, read.notification.decode()]
            connection.sendall(json.dumps(request).encode() + b"\n")
            answer = stream.read()
        if len(answer) != sum(size for _, size in read.local) + len(ACKNOWLEDGED):
            raise ConnectionError(f"agent {read.agent} has disconnected")
        position = 0
        for address, size in read.local:
            self._memory(address, size)[:] = answer[position : position + size]
            position += size

    def _answer(self, connection: socket.socket) -> None:
        """Answers the _read of another agent."""
        with connection.makefile("rb") as stream:
            sender, receiver, spans, notification = json.loads(stream.readline())
        if receiver != self.name:  # Its address has passed to this process.
            return
        content = b"".join(self._memory(*span) for span in spans)
        self.notifications.put((sender, notification.encode()))
        connection.sendall(content + ACKNOWLEDGED)


def _select(descs: Descriptors, indices: Iterable[int]) -> list[Span]:
    return [(descs[i][0], descs[i][1]) for i in indices]

"""The situations in which routers are compared."""

from dataclasses import dataclass, replace

from replay.gpus import DENSE_32B, LARGE_CACHE, SMALL_CACHE
from replay.workload import Traffic

# At the high load, the answers that are open slowly fill the caches, so that few prompts can be kept.
MODERATE, HIGH = 0.65, 1.03


@dataclass(frozen=True)
class Layout:
    replicas: int = 1
    """Of the router. Each call goes to a random one."""
    ranks: int = 1
    """So many engines are data-parallel ranks behind one port."""
    cached_tokens: bool = True
    """Answers report them, as with vLLM's --enable-prompt-tokens-details."""


@dataclass(frozen=True)
class Scenario:
    name: str
    traffic: Traffic
    layout: Layout = Layout()

    @property
    def use(self) -> str:
        return "held out" if self.traffic.held_out else "tuning"


_CHAT = Traffic("chat", held_out=True, gpu=LARGE_CACHE, load=MODERATE)
_SHARING = replace(_CHAT, kind="sharing")
_MIXED_TEXT = replace(_CHAT, mixed_text=True)

CHAT = Scenario("chat", _CHAT)
TWO_REPLICAS = Scenario("two-replicas", _CHAT, Layout(replicas=2))
SMALL_CACHES = Scenario("small-caches", Traffic("chat", held_out=False, gpu=SMALL_CACHE, load=0.55))

SCENARIOS = [
    Scenario("chat", replace(_CHAT, held_out=False)),
    Scenario("chat-high-load", replace(_CHAT, held_out=False, load=HIGH)),
    Scenario("chat-32b", Traffic("chat", held_out=False, gpu=DENSE_32B, load=MODERATE)),
    Scenario("sharing-high-load", Traffic("sharing", held_out=False, gpu=LARGE_CACHE, load=HIGH)),
    SMALL_CACHES,
    CHAT,
    Scenario("chat-high-load", replace(_CHAT, load=HIGH)),
    Scenario("sharing", _SHARING),
    Scenario("mixed-text", _MIXED_TEXT),
    Scenario("plain-usage", _MIXED_TEXT, Layout(cached_tokens=False)),
    TWO_REPLICAS,
    Scenario("ranks", _SHARING, Layout(ranks=4)),
]

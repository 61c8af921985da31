# Gangway: delay SIGTERM until vLLM has no open requests.
import http.client, os, sys, time

port, least, most, patience = map(int, sys.argv[1:])
deadline = time.monotonic() + most
OPEN = ("vllm:num_requests_running", "vllm:num_requests_waiting")
WORK = ("vllm:generation_tokens_total", "vllm:prompt_tokens_total", "vllm:kv_cache_usage_perc", "vllm:gpu_cache_usage_perc")

def read_metrics():
    server = http.client.HTTPConnection(os.environ["GANGWAY_POD_IP"], port, timeout=5)
    server.request("GET", "/metrics")
    return server.getresponse().read().decode().splitlines()

time.sleep(least)
last_work, last_progress = None, time.monotonic()
while time.monotonic() < min(deadline, last_progress + patience):
    try:
        lines = read_metrics()
    except ConnectionRefusedError:
        break  # It still loads, or has ended.
    except (OSError, http.client.HTTPException):
        time.sleep(1)  # It may only be busy.
        continue
    time.sleep(1)  # This also lets the last tokens reach their clients.
    if not any(float(line.split()[-1]) for line in lines if line.startswith(OPEN)):
        break
    work = [line for line in lines if line.startswith(WORK)]
    if work != last_work:
        last_work, last_progress = work, time.monotonic()

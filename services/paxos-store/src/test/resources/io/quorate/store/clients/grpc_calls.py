"""grpc_calls.py HOST:PORT: makes the calls on standard input, as GrpcClientsTest describes them."""

import base64
import itertools
import json
import sys

import grpc

OPTIONS = [("grpc.max_receive_message_length", -1), ("grpc.keepalive_time_ms", 1000)]


def answers(channel: grpc.Channel, call: dict) -> list[bytes]:
    requests = [base64.b64decode(each) for each in call["requests"]]
    options = {
        "timeout": call["timeoutMs"] / 1000,
        "compression": grpc.Compression.Gzip if call["gzip"] else None,
    }
    if not call["answers"]:
        return [channel.unary_unary(call["path"])(requests[0], **options)]
    stream = channel.stream_stream(call["path"])(iter(requests), **options)
    taken = list(itertools.islice(stream, call["answers"]))
    stream.cancel()
    return taken


with grpc.insecure_channel(sys.argv[1], OPTIONS) as store:
    for line in sys.stdin:
        try:
            print(0, *(base64.b64encode(each).decode() for each in answers(store, json.loads(line))))
        except grpc.RpcError as failure:
            print(failure.code().value[0], failure.details())

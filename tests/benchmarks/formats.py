"""Writes a history or a log in each format that `whitewater check` reads."""
import json
from collections.abc import Callable


def history(line: str, of_end: str = "") -> Callable[[int], str]:
    def one_round(i: int) -> str:
        return "".join(form % dict(p=i % 5, t=4 * i + 2 * j + k, end=4 * i + 2 * j + 1, f=f, v=i,
                                   e=["invoke", "ok"][k]) + "\n"
                       for j, f in enumerate(["write", "read"])
                       for k, form in enumerate([line, of_end]) if form)
    return one_round


def events(line: str) -> Callable[[int], str]:
    return history(line, line)


def log(write: Callable[[dict[str, object]], str], **more: object) -> Callable[[int], str]:
    def one_round(i: int) -> str:
        entry = dict(index=i + 1, entry_term=i + 1, data=i)
        steps = dict(leader={}, append=entry, commit=dict(index=i + 1), apply=entry)
        return "".join(write(dict(more, node=i % 3, event=name, term=i + 1, **fields)) + "\n"
                       for name, fields in steps.items())
    return one_round


JSONL = '{"t":%(t)d,"p":%(p)d,"e":"%(e)s","f":"%(f)s","k":"x","v":"%(v)d"'
FORMATS: dict[str, Callable[[int], str]] = {
    "jsonl": events(JSONL + "}"),
    "jsonl, unknown fields": events(JSONL + ',"node":"n%(p)d","seq":%(t)d}'),
    "edn": events("{:type :%(e)s, :process %(p)d, :f :%(f)s, :value %(v)d, :time %(t)d}"),
    "json": events('{"type":"%(e)s","process":%(p)d,"f":"%(f)s","value":%(v)d}'),
    "Jepsen's log": events("INFO  jepsen.util - %(p)d\t:%(e)s\t:%(f)s\t%(v)d"),
    "etcd-report": history('{"ClientId":%(p)d,"Input":{"Type":"txn","Txn":{"OperationsOnSuccess":'
                           '[{"Type":"put-operation","Put":{"Key":"a","Value":{"Value":"%(t)d"}}}]'
                           '}},"Call":%(t)d,"Output":{"Txn":{},"Revision":%(t)d},'
                           '"Return":%(end)d}'),
    "log": log(json.dumps),
    "log, unknown fields": log(json.dumps, time="2026-03-01T10:00:00Z", level="info", pid=7),
    "log, other lines": log(lambda event: 'INFO served path=/a ms=3\n{"level":"info","node":1,'
                            '"msg":"sent a heartbeat"}\n' + json.dumps(event)),
    "operations": history('{"client":%(p)d,"op":"%(f)s","key":"x","value":%(v)d,'
                          '"start":%(t)d,"end":%(end)d}'),
    "csv": history("%(p)d,%(f)s,x,%(v)d,%(t)d,%(end)d"),
    "csv, two spellings": lambda i: (f'0,write,x,"[{i}, True]",{4 * i},{4 * i + 1}\n'
                                     f'1,write,y,"[{i},true]",{4 * i},{4 * i + 1}\n'
                                     f'2,read,x,"[{i}, True]",{4 * i + 2},{4 * i + 3}\n'),
    "csv, unknown outcomes": lambda i: (f"{i + 2},write,x,{i},{4 * i},\n"
                                        f"1,read,x,{i},{4 * i + 2},{4 * i + 3}\n"),
    "logfmt": log(lambda event: " ".join(f"{name}={value}" for name, value in event.items())),
    "log, wrapped": log(lambda event: json.dumps({"log": json.dumps(event)}), group=1),
    "etcd's log": lambda i: "".join(f"a{i % 3} became {role} at term {i + 1}\n"
                                    for role in ["candidate", "leader", "follower"]),
    "hashicorp's log": lambda i: (f"election won: term={i + 1}\nentering leader state: "
                                  f'leader="Node at n{i % 3} [Leader]"\n'),
    "etcd's trace": lambda i: json.dumps({"event": dict(
        name="BecomeLeader", nid=i % 3, role="StateLeader", log=i,
        state=dict(term=i + 1, vote="0", commit=i))}) + "\n",
}


def write_file(path: str, name: str, rounds: int) -> None:
    with open(path, "w") as file:
        file.write("client,op,key,value,start,end\n" if name.startswith("csv") else "")
        file.writelines(map(FORMATS[name], range(rounds)))

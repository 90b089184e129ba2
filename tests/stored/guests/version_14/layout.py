"""Writes a C program that prints each constant of a whitewater.h, and the place of each field.

usage: layout.py HEADER
"""
import re
import sys
from pathlib import Path

header = re.sub(r"/\*.*?\*/", "", Path(sys.argv[1]).read_text(), flags=re.DOTALL)
no_constants = {"WW_HEADER_VERSION", "WW_TERM", "WW_READS_BEFORE_FAILURE", "WW_COMMITTED_KEY"}
numbers = sorted(set(re.findall(r"\bWW_\w+", header)) - no_constants)
numbers += ["WW_TERM(3, 5)", "WW_READS_BEFORE_FAILURE(1 << 20)"]
for tag, body, alias in re.findall(r"struct (\w*) ?\{(.*?)\} ?(\w*);", header, flags=re.DOTALL):
    struct = alias or tag
    if "struct_size" not in body:  # then it can't grow
        numbers.append(f"sizeof({struct})")
    for declaration in body.split(";"):
        functions = re.findall(r"\(\*(\w+)\)", declaration)
        for field in functions or re.findall(r"(\w+)\s*(?:,|$)", declaration):
            numbers += [f"offsetof({struct}, {field})", f"sizeof((({struct} *)0)->{field})"]

print("#include <stdio.h>\n#include <whitewater.h>\nint main(void) {\n    puts(WW_COMMITTED_KEY);")
for number in numbers:
    print(f'    printf("{number} = %llu\\n", (unsigned long long)({number}));')
print("}")

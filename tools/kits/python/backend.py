"""Builds the package for pip, as PEP 517 specifies.

setuptools writes into the source folder, which is read-only in an installed Whitewater. Any other
backend would have to be downloaded.
"""
import base64
import hashlib
import tarfile
import tomllib
import zipfile
from io import BytesIO
from pathlib import Path

PROJECT = tomllib.loads(Path("pyproject.toml").read_text())["project"]
NAME = "{name}-{version}".format_map(PROJECT)
METADATA = ("Metadata-Version: 2.2\nName: {name}\nVersion: {version}\nSummary: {description}\n"
            "Requires-Python: {requires-python}\n").format_map(PROJECT).encode()
WHEEL = b"Wheel-Version: 1.0\nGenerator: whitewater\nRoot-Is-Purelib: true\nTag: py3-none-any\n"
SOURCES = [*sorted(Path("whitewater").glob("*.py")), Path("whitewater/py.typed")]


def build_wheel(wheel_directory: str, config_settings: object = None,
                metadata_directory: object = None) -> str:
    files = {str(path): path.read_bytes() for path in SOURCES}
    files |= {f"{NAME}.dist-info/METADATA": METADATA, f"{NAME}.dist-info/WHEEL": WHEEL}
    target = Path(wheel_directory, f"{NAME}-py3-none-any.whl")
    with zipfile.ZipFile(target, "w") as wheel:
        record = f"{NAME}.dist-info/RECORD,,\n"
        for name, data in files.items():
            wheel.writestr(name, data)
            digest = base64.urlsafe_b64encode(hashlib.sha256(data).digest()).decode().rstrip("=")
            record += f"{name},sha256={digest},{len(data)}\n"
        wheel.writestr(f"{NAME}.dist-info/RECORD", record)
    return target.name


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    target = Path(sdist_directory, f"{NAME}.tar.gz")
    with tarfile.open(target, "w:gz") as archive:
        for path in [*SOURCES, Path("pyproject.toml"), Path("backend.py")]:
            archive.add(path, f"{NAME}/{path}")
        metadata = tarfile.TarInfo(f"{NAME}/PKG-INFO")
        metadata.size = len(METADATA)
        archive.addfile(metadata, BytesIO(METADATA))
    return target.name

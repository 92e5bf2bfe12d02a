"""usage: python3 -m suite test|verify|explore [ARGUMENT...], in the root directory of a checkout."""

import signal
import sys
from pathlib import Path

from . import explore, options, tests, verify
from .checkout import Checkout

COMMANDS = {
    "test": (tests.main, options.HELP),
    "verify": (verify.main, verify.HELP),
    "explore": (explore.main, explore.HELP),
}


def main(name: str, arguments: list[str]) -> int:
    command, help_text = COMMANDS[name]
    if "--help" in arguments or "-h" in arguments:
        print(help_text, end="")
        return 0
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        return command(Checkout(Path.cwd()), arguments)
    except options.UsageError as error:
        print(f"dbfs: {name}: {error} (see: scripts/{name} --help)", file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        print(f"dbfs: {name}: interrupted", file=sys.stderr)
        return 130


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]))

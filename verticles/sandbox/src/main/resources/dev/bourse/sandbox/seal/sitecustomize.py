"""Makes certifi name the authorities of Bourse's sealed network. Python runs this file at its start."""

import os
import sys
from importlib.machinery import PathFinder

HERE = os.path.dirname(os.path.abspath(__file__))


def where():
    return os.path.join(os.path.dirname(HERE), "authorities.pem")


class CertifiFinder:
    """Changes certifi when the program imports it, since the program may first add the folder that has it."""

    @staticmethod
    def find_spec(name, path=None, target=None):
        spec = PathFinder.find_spec(name, path) if name == "certifi.core" else None
        if spec and hasattr(spec.loader, "exec_module"):
            execute = spec.loader.exec_module

            def execute_and_change(module):
                execute(module)
                module.where = where

            spec.loader.exec_module = execute_and_change
        return spec


def run_hidden_sitecustomize():
    """Python runs only the first file of this name, and the installation may have one of its own."""
    spec = PathFinder.find_spec("sitecustomize", [each for each in sys.path if os.path.abspath(each) != HERE])
    if spec and spec.loader:
        from importlib.util import module_from_spec

        sys.modules["sitecustomize"] = module = module_from_spec(spec)
        spec.loader.exec_module(module)


sys.meta_path.insert(0, CertifiFinder)
# A .pth file of the installation runs earlier, and may have imported it.
for imported in {"certifi", "certifi.core"} & sys.modules.keys():
    sys.modules[imported].where = where
run_hidden_sitecustomize()

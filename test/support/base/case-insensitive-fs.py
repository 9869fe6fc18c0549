"""Mounts a view of a directory that, like a Mac's default APFS volume, preserves the spelling of a name but ignores its case and
Unicode normalization on lookup. Usage: case-insensitive-fs.py BACKING MOUNT_POINT"""

import os
import sys
import unicodedata

from fusepy import FUSE, Operations

backing, mount_point = sys.argv[1:]


def fold(name):
    return unicodedata.normalize("NFD", name).casefold()


def resolve(path):
    found = backing
    for name in filter(None, path.split("/")):
        if not os.path.lexists(os.path.join(found, name)) and os.path.isdir(found):
            name = next((entry for entry in os.listdir(found) if fold(entry) == fold(name)), name)
        found = os.path.join(found, name)
    return found


def fields(value, prefix, names):
    return {prefix + name: getattr(value, prefix + name) for name in names.split()}


class CaseInsensitive(Operations):
    use_ns = True

    def getattr(self, path, fh=None):
        found = os.lstat(resolve(path))
        times = {f"st_{name}": getattr(found, f"st_{name}_ns") for name in ("atime", "mtime", "ctime")}
        return fields(found, "st_", "ino mode nlink uid gid size blocks") | times

    def statfs(self, path):
        return fields(os.statvfs(backing), "f_", "bsize frsize blocks bfree bavail files ffree favail namemax")

    def readdir(self, path, fh):
        directory = resolve(path)
        return [(entry.name, {"st_ino": entry.inode(), "st_mode": entry.stat(follow_symlinks=False).st_mode}, 0) for entry in os.scandir(directory)]

    def mkdir(self, path, mode):
        os.mkdir(resolve(path), mode)

    def mknod(self, path, mode, dev):
        os.mknod(resolve(path), mode, dev)

    def rmdir(self, path):
        os.rmdir(resolve(path))

    def unlink(self, path):
        os.unlink(resolve(path))

    def rename(self, old, new):
        os.rename(resolve(old), resolve(new))

    def link(self, new, existing):
        os.link(resolve(existing), resolve(new))

    def chmod(self, path, mode):
        os.chmod(resolve(path), mode)

    def utimens(self, path, times=None):
        os.utime(resolve(path), **({"ns": times} if times else {}))

    def truncate(self, path, length, fh=None):
        os.truncate(resolve(path), length)

    def create(self, path, mode, fi=None):
        return os.open(resolve(path), os.O_RDWR | os.O_CREAT, mode)

    def open(self, path, flags):
        return os.open(resolve(path), flags)

    def read(self, path, size, offset, fh):
        return os.pread(fh, size, offset)

    def write(self, path, data, offset, fh):
        return os.pwrite(fh, data, offset)

    def release(self, path, fh):
        os.close(fh)


# The kernel must not cache lookups, since it does not know that two spellings are one file.
FUSE(CaseInsensitive(), mount_point, foreground=True, nothreads=True, use_ino=True, entry_timeout=0, attr_timeout=0)

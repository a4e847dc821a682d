# The real server of this run. Quorate never runs the command from this file.
format: 1
command: examples/servers/redis/serve
step-timeout: 7s
tcp: true
requests: true
version:
  - {file: dash, hash: 7c7c5c39}
  - {file: gconv-modules.cache, hash: 0d306a29}
  - {file: ld-linux-x86-64.so.2, hash: 2cd381f8}
  - {file: libatomic.so.1.2.0, hash: 61a3333a}
  - {file: libc.so.6, hash: f36b1945}
  - {file: libcap.so.2.66, hash: 3fe101c8}
  - {file: libcrypto.so.3, hash: 57ab4ca8}
  - {file: libgcc_s.so.1, hash: ba793e25}
  - {file: libgcrypt.so.20.4.1, hash: cf2cfc79}
  - {file: libgpg-error.so.0.33.1, hash: 2424fdd1}
  - {file: libjemalloc.so.2, hash: 6a5a1c55}
  - {file: liblz4.so.1.9.4, hash: 906c440f}
  - {file: liblzf.so.1.5, hash: 09fab427}
  - {file: liblzma.so.5.4.1, hash: 97d32da9}
  - {file: libm.so.6, hash: 815f7ede}
  - {file: libssl.so.3, hash: 0c43b88b}
  - {file: "libstdc++.so.6.0.30", hash: 6e8ec1c1}
  - {file: libsystemd.so.0.35.0, hash: 0b3e8728}
  - {file: libzstd.so.1.5.4, hash: 6e219a5a}
  - {file: locale.alias, hash: 7621850d}
  - {file: openssl.cnf, hash: 1d9947d2}
  - {file: redis-check-rdb, hash: abfbfb26}
  - {file: serve, hash: 9e9d44cb}

package io.quorate.trunk.config;

import java.nio.file.Path;

/**
 * The PEM files for mutual TLS. A certificate names its trunk by the subject alternative name
 * {@code URI:quorate:ID} or, if it has no such name, by the common name {@code quorate-ID}.
 *
 * @param certificate this trunk's certificate, followed by any intermediate ones
 * @param key its private key, unencrypted
 * @param trust the certificates of the authorities that sign peers, or of the peers themselves
 */
public record TlsConfig(Path certificate, Path key, Path trust) {}

/*
 * The CRC-32C of RFC 3720. It detects damage to the server's input when that input travels in IP
 * fragments.
 */
#include <cpuid.h>
#include <nmmintrin.h>

#include "init.h"

#define REFLECTED_POLYNOMIAL 0x82f63b78U

/*
 * True if the processor has the CRC-32C instruction (SSE 4.2). The answer is cached, because CPUID
 * is slow in a virtual machine. The cache is refreshed after the server is restored from an image,
 * because the server may then run on another processor.
 */
static bool has_instruction(void) {
  static unsigned features, asked_at_restore = UINT_MAX;
  unsigned restores = server ? server->restores : 0, unused;
  if (asked_at_restore != restores) __cpuid(1, unused, unused, features, unused);
  asked_at_restore = restores;
  return features & bit_SSE4_2;
}

__attribute__((target("sse4.2"))) static uint32_t add_words(uint32_t sum, const uint8_t *bytes,
                                                            size_t count) {
  for (uint64_t word, at = 0; at < count; at += sizeof word) {
    memcpy(&word, bytes + at, sizeof word);
    sum = _mm_crc32_u64(sum, word);
  }
  return sum;
}

uint32_t checksum_of(const uint8_t *bytes, size_t count) {
  size_t in_words = has_instruction() ? count - count % sizeof(uint64_t) : 0;
  uint32_t sum = in_words ? add_words(UINT32_MAX, bytes, in_words) : UINT32_MAX;
  for (size_t at = in_words; at < count; at++) {
    sum ^= bytes[at];
    for (int bit = 0; bit < CHAR_BIT; bit++) sum = sum >> 1 ^ (sum & 1 ? REFLECTED_POLYNOMIAL : 0);
  }
  return ~sum;
}

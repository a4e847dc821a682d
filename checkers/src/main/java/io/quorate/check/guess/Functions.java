package io.quorate.check.guess;

/** Classifies the function names that occur in histories. */
final class Functions {
  private Functions() {}

  static boolean isKnown(String f) {
    return isChange(f)
        || returnsValue(f)
        || CallNormalizer.isCas(f)
        || Vocabulary.INCREMENTS.contains(f)
        || Vocabulary.DECREMENTS.contains(f)
        || Vocabulary.OTHER_FUNCTIONS.contains(f);
  }

  static boolean returnsValue(String f) {
    return Vocabulary.READS.contains(f) || Vocabulary.TAKES.contains(f);
  }

  static boolean isChange(String f) {
    return Vocabulary.WRITES.contains(f)
        || Vocabulary.INSERTS.contains(f)
        || Vocabulary.DELETES.contains(f)
        || Vocabulary.CONDITIONALS.contains(f);
  }
}

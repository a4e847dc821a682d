package io.quorate.check.command;

/** An option or a history that cannot be used, with what the user can do about it. */
public final class CannotCheck extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String subject;
  private final String problem;
  private final String remedy;

  CannotCheck(String subject, String problem, String remedy) {
    super(subject + ": " + problem + "; " + remedy);
    this.subject = subject;
    this.problem = problem;
    this.remedy = remedy;
  }

  /** The file or the option, as the user wrote it. */
  public String subject() {
    return subject;
  }

  public String problem() {
    return problem;
  }

  public String remedy() {
    return remedy;
  }
}

package io.quorate.fabric.client;

/**
 * Counters of client processes.
 *
 * @param requests requests started
 * @param answered requests that got a reply
 * @param refused answered requests that failed, such as a cas with the wrong old value
 * @param datagrams datagrams sent, retries included
 * @param retries datagrams that repeated a request
 * @param answers replies received, late ones included
 * @param repeatedAnswers replies received after a request's first
 * @param strangers datagrams received that match no request
 * @param expired requests abandoned because their session expired
 * @param givenUp requests abandoned with an unknown outcome because they could not be retried
 */
public record ClientCounts(
    long requests,
    long answered,
    long refused,
    long datagrams,
    long retries,
    long answers,
    long repeatedAnswers,
    long strangers,
    long expired,
    long givenUp) {

  public static final ClientCounts NONE = new ClientCounts(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

  public ClientCounts plus(ClientCounts other) {
    return new ClientCounts(
        requests + other.requests,
        answered + other.answered,
        refused + other.refused,
        datagrams + other.datagrams,
        retries + other.retries,
        answers + other.answers,
        repeatedAnswers + other.repeatedAnswers,
        strangers + other.strangers,
        expired + other.expired,
        givenUp + other.givenUp);
  }
}

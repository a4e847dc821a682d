package io.quorate.fabric.export;

import java.util.Locale;

/** What a collector counts besides traffic; docs/reference/results.md explains each. */
public enum Statistic {
  DATAGRAMS,
  MALFORMED("datagrams that are damaged or not sFlow, NetFlow or IPFIX were ignored"),
  FLOW_SAMPLES,
  COUNTER_SAMPLES,
  RECORDS,
  UNKNOWN_RECORDS,
  TEMPLATES,
  SETS_WITHOUT_TEMPLATE(
      "data without a template is missing from the totals;"
          + " collect for longer than the exporter's template interval"),
  LOST_DATAGRAMS("datagrams that did not arrive are missing from the totals"),
  LOST_RECORDS("records that did not arrive or could not be decoded are missing from the totals"),
  AGENT_DROPS("samples that agents dropped are missing from the totals; sample less often"),
  OVER_LIMIT("there are too many flows, and the row * sums the rest; try --by-sampler"),
  DUPLICATES,
  UNSUPPORTED_VERSIONS(
      "sFlow 2 and 4 and NetFlow 1, 7 and 8 were ignored; export sFlow 5, NetFlow 5 or 9, or"
          + " IPFIX"),
  REFUSED_TEMPLATES("damaged templates were refused, and their data is missing from the totals"),
  UNREADABLE_FIELDS("fields whose length does not fit their type were ignored"),
  PARTIAL_RECORDS(
      "data sets end within a record, so their template may be outdated and the totals wrong;"
          + " shorten the exporter's template interval"),
  AMBIGUOUS_TOTALS(
      "some total counts may continue a flow or begin another, so the totals may be wrong;"
          + " export delta counts, or each flow's start and end in milliseconds"),
  RECORDS_WITHOUT_COUNTS(
      "records with neither a packet nor a byte count, such as NAT events, are not in the totals"),
  RECORDS_WITH_ONE_COUNT(
      "records lack the packet count or the byte count, so figures with ? are lower bounds;"
          + " add both to the exporter's template"),
  RECORDS_WITHOUT_RATE(
      "the sampling rate of some records is unknown, so figures with ? are lower bounds;"
          + " collect for longer than the exporter's options interval"),
  ASSUMED_UNSAMPLED,
  FORGOTTEN(
      "templates, rates or running totals of flows exceeded a limit, so the totals may be wrong;"
          + " spread the exporters over several collectors"),
  OTHER_PACKETS,
  UNKNOWN_LINK_TYPE(
      "packets of an unsupported link type were ignored; capture with tcpdump -i any"),
  CUT_DATAGRAMS("datagrams were captured only in part; capture with tcpdump -s 0"),
  INCOMPLETE_DATAGRAMS(
      "datagrams that lack an IP fragment were ignored;"
          + " filter the capture by host, because a filter by port drops fragments"),
  CUT_CAPTURES("the capture is cut short or damaged, and was read up to that point"),
  UNREADABLE_ENDS(
      "datagrams end in bytes that cannot be read, and were used up to there;"
          + " if those bytes held records, the totals lack them");

  private final String warning;

  Statistic() {
    this("");
  }

  Statistic(String warning) {
    this.warning = warning;
  }

  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** What a count above zero means for the totals, and the remedy; empty if it is harmless. */
  public String warning() {
    return warning;
  }
}

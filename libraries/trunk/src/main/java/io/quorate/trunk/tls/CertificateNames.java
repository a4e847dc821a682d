package io.quorate.trunk.tls;

import io.netty.util.NetUtil;
import io.quorate.trunk.pem.PemFiles;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Decides which trunk a certificate identifies. */
public final class CertificateNames {

  // The tags of GeneralName (RFC 5280, section 4.2.1.6).
  private static final int DNS_TAG = 2;
  private static final int URI_TAG = 6;
  private static final int IP_TAG = 7;

  private static final String SCHEME = "quorate:";

  private CertificateNames() {}

  /** The certificates of a file, of which the first must be valid now and name the trunk. */
  public static List<X509Certificate> chain(Path file, int id) {
    List<X509Certificate> chain = PemFiles.certificates(file);
    require(chain.getFirst(), file, id);
    return chain;
  }

  static void require(X509Certificate certificate, Path file, int id) {
    if (!identifies(certificate, id)) {
      throw new IllegalArgumentException(
          file
              + " is not for id "
              + id
              + "; it needs subjectAltName URI:quorate:"
              + id
              + " or CN=quorate-"
              + id);
    }
    requireValid(certificate, file);
  }

  static void requireValid(X509Certificate certificate, Path file) {
    try {
      certificate.checkValidity();
    } catch (CertificateException e) {
      throw new IllegalArgumentException(
          file + " has expired or is not valid yet: " + e.getMessage(), e);
    }
  }

  static boolean identifies(X509Certificate certificate, int id) {
    try {
      List<String> uris =
          names(certificate, URI_TAG).filter(uri -> uri.startsWith(SCHEME)).toList();
      if (!uris.isEmpty()) {
        return uris.contains(SCHEME + id);
      }
      LdapName subject = new LdapName(certificate.getSubjectX500Principal().getName());
      return subject.getRdns().contains(new Rdn("CN", "quorate-" + id));
    } catch (CertificateParsingException | InvalidNameException e) {
      return false;
    }
  }

  /** Whether an alternative name is this IP address or host name, as RFC 9525 compares them. */
  static boolean namesHost(X509Certificate certificate, String host) {
    InetAddress ip = NetUtil.createInetAddressFromIpAddressString(host);
    try {
      if (ip != null) {
        return names(certificate, IP_TAG)
            .anyMatch(name -> ip.equals(NetUtil.createInetAddressFromIpAddressString(name)));
      }
      String exact = host.replaceFirst("\\.$", "");
      String wildcard = exact.replaceFirst("^[^.]+\\.", "*.");
      return names(certificate, DNS_TAG)
          .anyMatch(name -> name.equalsIgnoreCase(exact) || name.equalsIgnoreCase(wildcard));
    } catch (CertificateParsingException e) {
      return false;
    }
  }

  private static Stream<String> names(X509Certificate certificate, int tag)
      throws CertificateParsingException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return names == null
        ? Stream.empty()
        : names.stream()
            .filter(name -> name.get(0).equals(tag))
            .map(name -> String.valueOf(name.get(1)));
  }
}

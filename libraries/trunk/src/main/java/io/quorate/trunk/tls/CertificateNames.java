package io.quorate.trunk.tls;

import io.quorate.net.tls.PemFiles;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;

/** Decides which trunk a certificate identifies. */
public final class CertificateNames {

  /** The tag of uniformResourceIdentifier in GeneralName (RFC 5280, section 4.2.1.6). */
  private static final Integer URI_TAG = 6;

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
    try {
      certificate.checkValidity();
    } catch (CertificateException e) {
      throw new IllegalArgumentException(
          file + " has expired or is not valid yet: " + e.getMessage(), e);
    }
  }

  static boolean identifies(X509Certificate certificate, int id) {
    try {
      List<String> uris = uris(certificate);
      if (!uris.isEmpty()) {
        return uris.contains(SCHEME + id);
      }
      LdapName subject = new LdapName(certificate.getSubjectX500Principal().getName());
      return subject.getRdns().contains(new Rdn("CN", "quorate-" + id));
    } catch (CertificateParsingException | InvalidNameException e) {
      return false;
    }
  }

  private static List<String> uris(X509Certificate certificate) throws CertificateParsingException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    if (names == null) {
      return List.of();
    }
    return names.stream()
        .filter(name -> URI_TAG.equals(name.get(0)))
        .map(name -> String.valueOf(name.get(1)))
        .filter(uri -> uri.startsWith(SCHEME))
        .toList();
  }
}

using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Orleans.Connections.Security;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Client.Remote;

/// <summary>The certificate that the silos and Orleans clients of a cluster share, for mutual TLS.</summary>
/// <remarks>A peer is accepted only if it has the key of this very certificate. Names, issuers and dates do not
/// matter, so no authority is needed.</remarks>
public static class ClusterCertificate
{
    /// <summary>The variable that names the file with the certificate and its key.</summary>
    public const string FileVariable = "SCENARIOGRID_CERTIFICATE_FILE";

    private const string Name = "scenariogrid";

    /// <summary>Creates a self-signed certificate, as the content of a PKCS #12 file without a password.</summary>
    public static byte[] Create(DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={Name}", key, HashAlgorithmName.SHA256);
        using var certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddYears(20));
        return certificate.Export(X509ContentType.Pkcs12);
    }

    /// <summary>Reads a certificate with its key.</summary>
    /// <exception cref="ClusterConnectionException">The file is invalid, or other users can read it.</exception>
    public static X509Certificate2 Load(string file)
    {
        const string Expected = "must be a PKCS #12 file without a password, with a certificate and its private key";
        var problem = SecretFile.CheckPrivate(file);
        try
        {
            if (problem is null && X509CertificateLoader.LoadPkcs12(BoundedFile.ReadAllBytes(file), password: null)
                is { HasPrivateKey: true } certificate)
            {
                return certificate;
            }
        }
        catch (CryptographicException)
        {
            // The message below gives the remedy.
        }

        throw new ClusterConnectionException(ConnectionFailure.InvalidSecret, problem ?? $"{file} {Expected}");
    }

    /// <summary>Requires the peer of each connection, in either direction, to present the same certificate.</summary>
    /// <remarks>On Linux, the first certificate chain of a process loads all the system's roots, even if it trusts none
    /// of them. On a busy machine that outlasts the probes of a silo, so it happens here and not in a handshake.
    /// </remarks>
    public static void RequireSameCertificate(TlsOptions options, X509Certificate2 certificate)
    {
        var context = SslStreamCertificateContext.Create(
            certificate, additionalCertificates: null, offline: true,
            SslCertificateTrust.CreateForX509Collection([certificate]));
        options.RemoteCertificateMode = RemoteCertificateMode.RequireCertificate;
        options.ClientCertificateMode = RemoteCertificateMode.RequireCertificate;
        options.RemoteCertificateValidation =
            (remote, _, _) => remote.RawDataMemory.Span.SequenceEqual(certificate.RawDataMemory.Span);
        options.OnAuthenticateAsClient = (_, client) =>
        {
            var tls = (SslClientAuthenticationOptions)client.SslClientAuthenticationOptions;
            tls.TargetHost = Name;
            tls.ClientCertificateContext = context;
            tls.CertificateChainPolicy = CreateChainPolicy(certificate);
        };
        options.OnAuthenticateAsServer = (_, server) =>
        {
            var tls = (SslServerAuthenticationOptions)server.SslServerAuthenticationOptions;
            tls.ServerCertificateSelectionCallback = null;
            tls.ServerCertificateContext = context;
            tls.CertificateChainPolicy = CreateChainPolicy(certificate);

            // Every connection must prove that it has the key.
            tls.AllowTlsResume = false;
        };
    }

    /// <summary>Creates a policy that trusts one certificate, and fetches no URL that a peer names.</summary>
    private static X509ChainPolicy CreateChainPolicy(X509Certificate2 certificate) => new()
    {
        TrustMode = X509ChainTrustMode.CustomRootTrust,
        CustomTrustStore = { certificate },
        RevocationMode = X509RevocationMode.NoCheck,
        DisableCertificateDownloads = true,
    };
}

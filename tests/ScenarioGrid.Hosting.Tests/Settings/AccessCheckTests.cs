using ScenarioGrid.Hosting.Settings;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Hosting.Tests.Settings;

/// <summary>A silo starts only with a secret for each port, or if its operator accepts the risk.</summary>
public sealed class AccessCheckTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("scenariogrid-access-").FullName;

    private string Certificate => Path.Combine(_folder, "cluster.pfx");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, true, "--address", "192.0.2.1", "--http", "http://0.0.0.0:8080")]
    [InlineData(false, true, "--http", "none")]
    [InlineData(true, false, "--ports-unsafe", "true")]
    public void One_message_names_the_remedy_for_each_missing_secret(
        bool lacksTokens, bool lacksCertificate, params string[] flags)
    {
        var message = Assert.IsType<SettingException>(Check(flags)).Message;

        Assert.Equal(lacksTokens, message.Contains("token new", StringComparison.Ordinal));
        Assert.Equal(lacksCertificate, message.Contains("--new-certificate", StringComparison.Ordinal));
        Assert.Equal(lacksTokens && lacksCertificate ? 3 : 2, message.Split('\n').Length);
        Assert.Contains("cluster up", message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_silo_with_both_secrets_or_with_an_accepted_risk_may_start()
    {
        var tokens = Path.Combine(_folder, "tokens");
        TokenFile.CreateForLocalUser(tokens);
        Assert.Equal(SiloExitCode.Ok, await CreateCertificateAsync(Certificate));

        Assert.Null(Check("--tokens-file", tokens, "--certificate-file", Certificate));
        Assert.Null(Check("--http", "none", "--ports-unsafe", "true"));
    }

    [Fact]
    public async Task Creating_a_certificate_replaces_no_file()
    {
        var notes = Path.Combine(_folder, "notes.md");
        await File.WriteAllTextAsync(notes, "mine");
        await CreateCertificateAsync(Certificate);
        var first = await File.ReadAllBytesAsync(Certificate);

        Assert.Equal(SiloExitCode.Ok, await CreateCertificateAsync(Certificate));
        Assert.Equal(SiloExitCode.Settings, await CreateCertificateAsync(notes));
        Assert.Equal(SiloExitCode.Settings, await CreateCertificateAsync());
        Assert.Equal(first, await File.ReadAllBytesAsync(Certificate));
        Assert.Equal("mine", await File.ReadAllTextAsync(notes));
    }

    private static Task<int> CreateCertificateAsync(params string[] args) =>
        CertificateCommand.RunAsync(args, TextWriter.Null);

    private static Exception? Check(params string[] flags) => Record.Exception(
        () => AccessCheck.EnsureProtected(SiloSettings.From(SettingSource.Read(flags, _ => null, "none"))));
}

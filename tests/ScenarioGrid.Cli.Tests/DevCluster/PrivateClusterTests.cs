using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Client.Remote;
using ScenarioGrid.Client.Security;
using ScenarioGrid.Web.Security;

namespace ScenarioGrid.Cli.Tests.DevCluster;

/// <summary>A cluster of <c>cluster up</c> serves only a user who can read its folder.</summary>
[Trait("Length", "Long")]
public sealed class PrivateClusterTests(PrivateClusterTests.Cluster cluster)
    : IClassFixture<PrivateClusterTests.Cluster>
{
    [SkippableFact]
    public void The_folder_is_closed_to_other_users_although_it_was_open_before()
    {
        Skip.If(OperatingSystem.IsWindows(), "needs Unix permissions");
        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute,
            new DirectoryInfo(cluster.Files.Path).UnixFileMode);
    }

    [Fact]
    public async Task The_API_needs_the_token_which_commands_in_the_folder_find_by_themselves()
    {
        var url = cluster.State.Urls[0];
        using var stranger = new HttpClient { BaseAddress = url };

        Assert.Equal(HttpStatusCode.Unauthorized, (await stranger.GetAsync("/api/v1/campaigns")).StatusCode);
        Assert.Equal(HttpStatusCode.Unauthorized, (await stranger.GetAsync("/metrics")).StatusCode);
        foreach (var address in (string[])["local", $"{url}", $"http://localhost:{url.Port}", cluster.RedisAddress])
        {
            (await cluster.RunAsync("list", "--cluster", address)).Expect(ExitCode.Ok);
        }
    }

    [Fact]
    public async Task Users_in_the_folder_and_in_the_configured_tokens_file_are_served_with_their_roles()
    {
        foreach (var token in (string[])[cluster.AddedToken, cluster.ConfiguredToken])
        {
            using var user = new HttpClient { BaseAddress = cluster.State.Urls[0] };
            user.DefaultRequestHeaders.Authorization = new("Bearer", token);

            Assert.Equal(HttpStatusCode.OK, (await user.GetAsync("/api/v1/campaigns")).StatusCode);
            Assert.Equal(HttpStatusCode.Forbidden, (await user.GetAsync("/api/v1/cluster")).StatusCode);
        }
    }

    [Fact]
    public async Task The_store_needs_its_password()
    {
        using var socket = new TcpClient();
        await socket.ConnectAsync(IPAddress.Loopback, cluster.State.Store.Port);
        await socket.GetStream().WriteAsync("*2\r\n$3\r\nGET\r\n$1\r\nx\r\n"u8.ToArray());
        using var reader = new StreamReader(socket.GetStream());

        Assert.StartsWith("-NOAUTH", await reader.ReadLineAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_gateway_needs_the_certificate_even_if_the_password_of_the_store_is_known()
    {
        using var other = new TempFolder();
        SecretFile.Write(other["other.pfx"], ClusterCertificate.Create(DateTimeOffset.UtcNow));
        Task<GridClient> ConnectAsync(string? certificate, double seconds) => GridClient.ConnectAsync(
            cluster.RedisAddress,
            new GridClientOptions
            {
                RedisPasswordFile = cluster.Files.PasswordFile, CertificateFile = certificate,
                RetryTimeout = TimeSpan.FromSeconds(seconds),
            });

        await using var owner = await ConnectAsync(cluster.Files.CertificateFile, seconds: 120);

        Assert.Empty(await owner.Service.ListAsync(Caller.Local));
        await Task.WhenAll(
            Assert.ThrowsAsync<ClusterConnectionException>(() => ConnectAsync(null, seconds: 3)),
            Assert.ThrowsAsync<ClusterConnectionException>(() => ConnectAsync(other["other.pfx"], seconds: 3)));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_silo_port_greets_only_a_peer_with_the_certificate(bool hasCertificate)
    {
        using var own = ClusterCertificate.Load(cluster.Files.CertificateFile);
        using var other = X509CertificateLoader.LoadPkcs12(ClusterCertificate.Create(DateTimeOffset.UtcNow), null);
        using var socket = new TcpClient();
        await socket.ConnectAsync(IPAddress.Loopback, cluster.State.Silos[0].SiloPort);
        await using var tls = new SslStream(socket.GetStream(), false, (_, silo, _, _) => own.Equals(silo));

        var error = await Record.ExceptionAsync(async () =>
        {
            await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
            {
                TargetHost = "scenariogrid", ClientCertificates = [hasCertificate ? own : other],
            });
            await tls.ReadExactlyAsync(new byte[1]);
        });

        Assert.Equal(hasCertificate, error is null);
    }

    [Fact]
    public async Task The_printed_link_logs_in_one_browser()
    {
        var link = Regex.Match(cluster.Up.Error, @"in a browser: (\S+)").Groups[1].Value;
        using var first = new HttpClient();
        using var second = new HttpClient();

        Assert.Contains("Log out", await first.GetStringAsync(link), StringComparison.Ordinal);
        Assert.Equal("/login", (await second.GetAsync(link)).RequestMessage!.RequestUri!.AbsolutePath);
    }

    public sealed class Cluster : IAsyncLifetime
    {
        private readonly TempFolder _folder = new();

        public ClusterFolder Files => new(_folder[".scenariogrid"]);

        public ClusterState State => ClusterState.Read(Files.Path)!;

        public string RedisAddress => $"redis://127.0.0.1:{State.Store.Port}/{State.ClusterId}";

        /// <summary>A viewer's token from the folder's own file.</summary>
        public string AddedToken { get; private set; } = "";

        /// <summary>A viewer's token from the file that <c>SCENARIOGRID_TOKENS_FILE</c> names.</summary>
        public string ConfiguredToken { get; private set; } = "";

        internal CliResult Up { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            Directory.CreateDirectory(Files.Path);
            await File.WriteAllTextAsync(Files.GetFile(ClusterSecretFiles.LockFile), "");
            AddedToken = WriteViewer(Files.AcceptedTokensFile);
            ConfiguredToken = WriteViewer(_folder["tokens"]);
            using var up = CliProcess.StartWith(
                new() { ["SCENARIOGRID_TOKENS_FILE"] = _folder["tokens"] },
                "cluster", "up", "--silos", "1", "--dir", Files.Path);
            Up = (await up.WaitForExitAsync()).Expect(ExitCode.Ok);
        }

        public async Task DisposeAsync()
        {
            await RunAsync("cluster", "down");
            _folder.Dispose();
        }

        internal async Task<CliResult> RunAsync(params string[] args)
        {
            using var child = CliProcess.StartIn(_folder.Path, args);
            return await child.WaitForExitAsync();
        }

        private static string WriteViewer(string file)
        {
            var (token, line) = TokenFile.CreateToken("bob", Role.Viewer, DateTimeOffset.UtcNow.AddDays(1));
            SecretFile.Write(file, line);
            return token;
        }
    }
}

using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Hosting.Tests.Redis;
using ScenarioGrid.Web.Security;
using StackExchange.Redis;
using Role = ScenarioGrid.Client.Contracts.Role;

namespace ScenarioGrid.Hosting.Tests;

/// <summary>Tests that run the silo as a separate process.</summary>
[Trait("Run", "Nightly")]
public sealed class SiloProgramTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("scenariogrid-silo-").FullName;

    private readonly List<int> _started = [];

    /// <summary>Kills any silo that a failed test has left running.</summary>
    public void Dispose()
    {
        foreach (var id in _started)
        {
            try
            {
                using var silo = Process.GetProcessById(id);
                silo.Kill();
                silo.WaitForExit();
            }
            catch (ArgumentException)
            {
                // The process has already exited.
            }
        }

        Directory.Delete(_folder, recursive: true);
    }

    [Theory]
    [InlineData("scenariogrid token new", 3)]
    [InlineData("--new-certificate", 2, "--http", "none")]
    [InlineData("did you mean '--redis'?", 1, "--reddis", "x:1")]
    [InlineData("every network", 1, "--address", "0.0.0.0")]
    public async Task An_invalid_setting_gives_exit_code_78_and_a_remedy(string part, int count, params string[] flags)
    {
        using var silo = Start(flags);
        await silo.WaitForExitAsync();
        var lines = (await silo.StandardError.ReadToEndAsync()).TrimEnd().Split('\n');
        Assert.Equal(78, silo.ExitCode);
        Assert.Equal(count, lines.Length);
        Assert.Contains(part, lines[0], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("siloPort", "--silo-port")]
    [InlineData("gatewayPort", "--gateway-port")]
    [InlineData("http", "--http")]
    public async Task A_port_that_is_in_use_gives_exit_code_78(
        string key, string flag)
    {
        using var other = new TcpListener(IPAddress.Loopback, 0);
        other.Start();
        var port = ((IPEndPoint)other.LocalEndpoint).Port;
        var free = new Dictionary<string, string>
        {
            ["--silo-port"] = "0", ["--gateway-port"] = "0", ["--http"] = "none", ["--ports-unsafe"] = "true",
            ["--tokens-file"] = WriteSecretFile("tokens", ""),
            [flag] = flag == "--http" ? $"http://127.0.0.1:{port}" : $"{port}",
        };
        using var silo = Start([.. free.SelectMany(f => new[] { f.Key, f.Value })]);
        await silo.WaitForExitAsync();
        var line = (await silo.StandardError.ReadToEndAsync()).TrimEnd();
        Assert.Equal(78, silo.ExitCode);
        Assert.StartsWith(
            $"scenariogrid silo: {key}: 127.0.0.1:{port} is in use", line, StringComparison.Ordinal);
        Assert.DoesNotContain('\n', line);
    }

    [Fact]
    public async Task The_settings_are_shown_with_their_origin()
    {
        using var silo = Start(["--show-config", "--workers", "3"]);
        await silo.WaitForExitAsync();
        Assert.Equal(0, silo.ExitCode);
        Assert.Matches("(?m)^workers +3 +--workers\r?$", await silo.StandardOutput.ReadToEndAsync());
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData("text", @"^[-\dT:.]+Z (info|warning) ")]
    [InlineData("json", """^\{"Timestamp":"[-\dT:.]+Z","EventId":\d+,"LogLevel":"(Information|Warning)",""")]
    public async Task A_deployed_silo_exposes_only_HTTP_logs_no_secret_and_exits_with_0_on_SIGTERM(
        string logFormat, string linePattern)
    {
        Skip.IfNot(RedisServer.IsRedis && OperatingSystem.IsLinux(), "needs redis-server and /proc");
        const string password = "canary-redis";
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(password)));
        var deployed = await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "users.acl"));
        var users = WriteSecretFile("users.acl", deployed.Replace(">PASSWORD ", $"#{hash} ", StringComparison.Ordinal)
            + "user auditor on >auditor ~* &* +@all\n");
        var redis = new RedisServer(redis: true, "--aclfile", users);
        await redis.InitializeAsync();
        var (token, line) = TokenFile.CreateToken("alice", Role.Submitter, DateTimeOffset.UtcNow.AddHours(1));
        var port = FreePort.Reserve();
        using var creation = Start(["--new-certificate", "cluster.pfx"]);
        await creation.WaitForExitAsync();
        using var silo = Start(
        [
            "--redis", redis.Address, "--redis-user", "scenariogrid",
            "--redis-password-file", WriteSecretFile("password", password), "--tokens-file", WriteSecretFile(
                "tokens", line),
            "--http", $"http://0.0.0.0:{port}", "--silo-port", "0", "--gateway-port", "0", "--workers", "1",
            "--log-format", logFormat, "--certificate-file", "cluster.pfx",
        ]);
        var log = await ReadLogUntilStartedAsync(silo);
        using var client = new HttpClient { BaseAddress = new($"http://127.0.0.1:{port}") };
        await Eventually.GetAsync(async () =>
            (await client.GetAsync("/health/ready")).StatusCode == HttpStatusCode.OK ? client : null);
        Assert.Equal(HttpStatusCode.Unauthorized, (await client.GetAsync("/api/v1/campaigns")).StatusCode);
        client.DefaultRequestHeaders.Authorization = new("Bearer", token);
        Assert.Equal(HttpStatusCode.OK, (await client.GetAsync("/api/v1/campaigns")).StatusCode);

        await RunCampaignAsync(client);

        var open = GetListeners(silo.Id);
        Assert.Equal([port], open.Where(l => !l.IsLoopback).Select(l => l.Port));
        Assert.True(open.Count >= 3, "The silo, gateway and HTTP ports must be open.");

        using var kill = Process.Start("kill", ["-TERM", $"{silo.Id}"]);
        await silo.WaitForExitAsync();
        log += await silo.StandardError.ReadToEndAsync();
        Assert.Equal(0, silo.ExitCode);
        Assert.DoesNotContain("canary", log, StringComparison.Ordinal);
        Assert.DoesNotContain(token[3..], log, StringComparison.Ordinal);
        Assert.All(log.TrimEnd().Split('\n'), entry => Assert.Matches(linePattern, entry));
        Assert.Empty(await GetAclDenialsAsync(redis));
        await redis.DisposeAsync();
    }

    [SkippableTheory]
    [Trait("Length", "Long")]
    [InlineData(3, "raise maxmemory", "--maxmemory", "1")]
    [InlineData(78, "cluster mode", "--cluster-enabled", "yes")]
    [InlineData(78, "is a Sentinel", "--sentinel")]
    public async Task A_store_that_cannot_work_is_refused_with_one_line_even_if_risks_are_accepted(
        int exitCode, string part, params string[] options)
    {
        Skip.IfNot(RedisServer.IsRedis, "needs redis-server");
        var redis = new RedisServer(redis: true, options);
        await redis.InitializeAsync();
        using var silo = Start([.. GetPrivateFlags(redis), "--redis-unsafe", "true"]);

        var lines = (await silo.StandardError.ReadToEndAsync()).TrimEnd().Split('\n');
        await silo.WaitForExitAsync();
        await redis.DisposeAsync();

        Assert.Contains(part, Assert.Single(lines), StringComparison.Ordinal);
        Assert.Equal(exitCode, silo.ExitCode);
    }

    [SkippableFact]
    [Trait("Length", "Long")]
    public async Task A_silo_that_receives_SIGTERM_while_it_joins_exits_with_0()
    {
        Skip.IfNot(RedisServer.IsRedis && OperatingSystem.IsLinux(), "needs redis-server and signals");
        var redis = new RedisServer();
        await redis.InitializeAsync();
        await using var admin = await ConnectionMultiplexer.ConnectAsync($"{redis.Address},allowAdmin=true");
        await admin.GetDatabase().ExecuteAsync("CLIENT", "PAUSE", "60000", "WRITE");
        using var silo = Start(GetPrivateFlags(redis));
        await Eventually.GetAsync(async () =>
            $"{await admin.GetDatabase().ExecuteAsync("CLIENT", "LIST")}".Contains("flags=b") ? admin : null);

        using var kill = Process.Start("kill", ["-TERM", $"{silo.Id}"]);
        await kill.WaitForExitAsync();
        await admin.GetDatabase().ExecuteAsync("CLIENT", "UNPAUSE");
        var log = await silo.StandardError.ReadToEndAsync();
        await silo.WaitForExitAsync();
        await redis.DisposeAsync();

        Assert.True(silo.ExitCode == 0, $"exit code {silo.ExitCode}: {log}");
    }

    private static string[] GetPrivateFlags(RedisServer redis) =>
    [
        "--redis", redis.Address, "--http", "none", "--silo-port", "0", "--gateway-port", "0", "--workers", "1",
        "--ports-unsafe", "true",
    ];

    /// <summary>Runs a campaign, whose coordinator uses the grain directory, grain storage and a reminder.</summary>
    private static async Task RunCampaignAsync(HttpClient client)
    {
        using var accepted = await client.PostAsync(
            "/api/v1/campaigns?id=small&sweepOnly=true", new StringContent(SiloHostTests.Text));
        Assert.Equal(HttpStatusCode.Accepted, accepted.StatusCode);
        var events = await client.GetStringAsync("/api/v1/campaigns/small/events");
        Assert.Contains("\"state\":\"completed\"", events, StringComparison.Ordinal);
    }

    private static async Task<string> ReadLogUntilStartedAsync(Process silo)
    {
        var log = new StringBuilder();
        while (await silo.StandardError.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(1)) is { } line)
        {
            log.AppendLine(line);
            if (line.Contains("of cluster scenariogrid started with", StringComparison.Ordinal))
            {
                return log.ToString();
            }
        }

        Assert.Fail($"The silo exited before it was ready:\n{log}");
        return "";
    }

    private static async Task<string[]> GetAclDenialsAsync(RedisServer redis)
    {
        await using var auditor = await ConnectionMultiplexer.ConnectAsync(
            $"{redis.Address},user=auditor,password=auditor");
        var log = (RedisResult[])(await auditor.GetDatabase().ExecuteAsync("ACL", "LOG"))!;
        return [.. log.Select(l => string.Join(' ', ((RedisResult[])l!).Select(f => f.ToString())))];
    }

    /// <summary>Returns the TCP ports on which a process listens, like <c>ss -ltnp</c>.</summary>
    private static List<(int Port, bool IsLoopback)> GetListeners(int process)
    {
        const string listening = "0A";
        var sockets = Directory.GetFiles($"/proc/{process}/fd")
            .Select(f => File.ResolveLinkTarget(f, false)?.Name ?? "")
            .Where(n => n.StartsWith("socket:[", StringComparison.Ordinal))
            .Select(n => n["socket:[".Length..^1]).ToHashSet();
        var tables = new[] { "tcp", "tcp6" }.Select(name => $"/proc/{process}/net/{name}").Where(File.Exists);
        var rows = tables.SelectMany(file => File.ReadAllLines(file).Skip(1))
            .Select(line => line.Split(' ', StringSplitOptions.RemoveEmptyEntries));
        var endpoints = rows.Where(row => row[3] == listening && sockets.Contains(row[9]))
            .Select(row => row[1].Split(':'));
        return [.. endpoints.Select(endpoint =>
            (int.Parse(endpoint[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture), IsLoopback(endpoint[0])))];
    }

    /// <summary>Returns true for 127.0.0.1, its IPv6 mapping and ::1, in the hexadecimal form of /proc.</summary>
    private static bool IsLoopback(string hex) =>
        hex is "0100007F" or "0000000000000000FFFF00000100007F" or "00000000000000000000000001000000";

    private string WriteSecretFile(string name, string text)
    {
        var file = Path.Combine(_folder, name);
        File.WriteAllText(file, text);
        if (!OperatingSystem.IsWindows())
        {
            File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }

        return file;
    }

    private Process Start(string[] flags)
    {
        var silo = ChildProcess.Start(new ProcessStartInfo(
            "dotnet", [Path.Combine(AppContext.BaseDirectory, "ScenarioGrid.Silo.dll"), .. flags])
        {
            RedirectStandardError = true, RedirectStandardOutput = true, WorkingDirectory = _folder,
        });
        _started.Add(silo.Id);
        return silo;
    }
}

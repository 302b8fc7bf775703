using System.Diagnostics;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.Hosting;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Hosting.Redis;

namespace ScenarioGrid.Hosting.Tests.Redis;

/// <summary>Tests the bundled store, which replaces redis-server on machines that lack it.</summary>
[Trait("Length", "Long")]
public class StoreProgramTests
{
    /// <summary>So many that the store spends most of its time inside a script.</summary>
    private const int EffectsPerChange = 500;

    [Fact]
    public async Task The_store_exits_on_SIGTERM_and_keeps_its_data()
    {
        var server = new RedisServer(redis: false);
        await server.InitializeAsync();
        try
        {
            await using var store = await OpenAsync(server);
            Assert.True(await store.ApplyAsync(new("r", 0, [1, 0, 2], new StoreEffect.Include("s", "m"))));
            Assert.Equal(0, server.Terminate());
            await server.StartAsync();
            await using var again = await OpenAsync(server);
            Assert.Equal([1, 0, 2], (await again.ReadAsync("r"))[0].Value!);
            Assert.Equal(["m"], await again.GetMembersAsync("s"));
        }
        finally
        {
            await server.DisposeAsync();
        }
    }

    [Fact]
    [Trait("Run", "Nightly")]
    public async Task A_kill_loses_no_acknowledged_change_and_leaves_none_half_applied()
    {
        var server = new RedisServer(redis: false);
        await server.InitializeAsync();
        try
        {
            for (var kill = 0; kill < 8; kill++)
            {
                var acknowledged = await WriteUntilKilledAsync(server, $"{kill}");
                await server.StartAsync();

                await using var store = await OpenAsync(server);
                var version = (await store.ReadAsync($"record{kill}"))[0].Version;
                Assert.InRange(version, acknowledged, acknowledged + 1);
                Assert.Equal(version * EffectsPerChange, (await store.GetCountersAsync($"counter{kill}"))["n"]);
            }
        }
        finally
        {
            await server.DisposeAsync();
        }
    }

    [Fact]
    [Trait("Run", "Nightly")]
    public async Task The_store_refuses_a_folder_that_is_in_use_or_has_a_damaged_log()
    {
        var server = new RedisServer(redis: false);
        await server.InitializeAsync();
        try
        {
            Assert.Contains("cannot lock", await StartInVainAsync(server.Folder), StringComparison.Ordinal);

            await WriteUntilKilledAsync(server, "");
            var path = Directory.GetFiles(server.Folder, "aof.log.0", SearchOption.AllDirectories).Single();
            var log = await File.ReadAllBytesAsync(path);
            log.AsSpan(log.Length / 2, 512).Fill(0x55);
            await File.WriteAllBytesAsync(path, log);

            Assert.Contains("is damaged", await StartInVainAsync(server.Folder), StringComparison.Ordinal);
        }
        finally
        {
            await server.DisposeAsync();
        }
    }

    [Fact]
    [Trait("Run", "Nightly")]
    public async Task The_folder_does_not_grow_with_rewrites_and_a_kill_in_a_checkpoint_loses_nothing()
    {
        const int Megabyte = 1 << 20;
        var server = new RedisServer(redis: false);
        await server.InitializeAsync();
        try
        {
            // A checkpoint follows the reply that takes the log beyond 32 MB, so some of these kills hit one.
            long version = 0;
            foreach (var rewrites in (int[])[32, 1, 32, 33, 31, 200])
            {
                await using var store = await OpenAsync(server);
                Assert.Equal(version, (await store.ReadAsync("large"))[0].Version);
                for (var left = rewrites; left > 0; left--, version++)
                {
                    var count = new StoreEffect.Add("counter", "n", 1);
                    Assert.True(await store.ApplyAsync(new("large", version, new byte[Megabyte], count)));
                }

                server.Kill();
                await server.StartAsync();
            }

            await using var last = await OpenAsync(server);
            Assert.Equal(version, (await last.GetCountersAsync("counter"))["n"]);
            var files = new DirectoryInfo(server.Folder).GetFiles("*", SearchOption.AllDirectories);
            Assert.InRange(files.Sum(file => file.Length), Megabyte, 128 * Megabyte);

            server.Kill();
            Directory.Delete(Path.Combine(server.Folder, "Store"), recursive: true);
            Assert.Contains("is damaged", await StartInVainAsync(server.Folder), StringComparison.Ordinal);
        }
        finally
        {
            await server.DisposeAsync();
        }
    }

    [Theory]
    [InlineData]
    [InlineData("0", "nowhere")]
    [InlineData("much", "nowhere")]
    [InlineData("6379")]
    public async Task Invalid_arguments_print_the_usage(params string[] arguments)
    {
        using var program = Process.Start(new ProcessStartInfo("dotnet", [RedisServer.StoreProgram, .. arguments])
        {
            RedirectStandardError = true,
        })!;
        Assert.StartsWith("usage: ", await program.StandardError.ReadToEndAsync(), StringComparison.Ordinal);
        await program.WaitForExitAsync();
        Assert.Equal(2, program.ExitCode);
    }

    private static Task<RedisStore> OpenAsync(RedisServer server) =>
        RedisStore.OpenAsync(RedisOptions.Parse(server.Address), "sg:test:");

    /// <summary>Kills the store while it is changing a record. Returns the number of acknowledged changes.</summary>
    private static async Task<long> WriteUntilKilledAsync(RedisServer server, string suffix)
    {
        await using var store = await OpenAsync(server);
        var increment = new StoreEffect.Add($"counter{suffix}", "n", 1);
        StoreEffect[] effects = [.. Enumerable.Repeat(increment, EffectsPerChange)];
        var killing = Task.CompletedTask;
        for (var version = 0; ; version++)
        {
            killing = version == 10 ? Task.Run(server.Kill) : killing;
            try
            {
                Assert.True(await store.ApplyAsync(new($"record{suffix}", version, [1], effects)));
            }
            catch (StoreException) when (version >= 10)
            {
                await killing;
                return version;
            }
        }
    }

    private static async Task<string> StartInVainAsync(string folder)
    {
        string[] arguments = [RedisServer.StoreProgram, $"{FreePort.Reserve()}", folder];
        using var program = Process.Start(new ProcessStartInfo("dotnet", arguments) { RedirectStandardError = true })!;
        try
        {
            return await program.StandardError.ReadLineAsync().WaitAsync(TimeSpan.FromMinutes(3)) ?? "";
        }
        finally
        {
            program.Kill();
            await program.WaitForExitAsync();
        }
    }
}

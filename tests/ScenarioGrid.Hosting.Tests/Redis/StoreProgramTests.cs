using System.Diagnostics;
using ScenarioGrid.Client.Redis;
using ScenarioGrid.Grains.JobStore;
using ScenarioGrid.Hosting.Redis;

namespace ScenarioGrid.Hosting.Tests.Redis;

/// <summary>Tests the bundled store, which replaces redis-server on machines that lack it.</summary>
[Trait("Length", "Long")]
public class StoreProgramTests
{
    [Fact]
    public async Task The_store_exits_on_SIGTERM_and_keeps_its_data()
    {
        var server = new RedisServer(redis: false);
        await server.InitializeAsync();
        try
        {
            await using var store = await RedisStore.OpenAsync(RedisOptions.Parse(server.Address), "sg:test:");
            Assert.True(await store.ApplyAsync(new("r", 0, [1, 0, 2], new StoreEffect.Include("s", "m"))));
            Assert.Equal(0, server.Terminate());
            await server.StartAsync();
            await using var again = await RedisStore.OpenAsync(RedisOptions.Parse(server.Address), "sg:test:");
            Assert.Equal([1, 0, 2], (await again.ReadAsync("r"))[0].Value!);
            Assert.Equal(["m"], await again.GetMembersAsync("s"));
        }
        finally
        {
            await server.DisposeAsync();
        }
    }

    [Theory]
    [InlineData]
    [InlineData("--port", "0", "--folder", "nowhere")]
    [InlineData("--port", "much", "--folder", "nowhere")]
    [InlineData("--folder", "nowhere")]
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
}

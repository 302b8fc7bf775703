using ScenarioGrid.Cli.Output;

namespace ScenarioGrid.Cli.Tests;

/// <summary>A finished run of the small campaign, shared by tests that only read it.</summary>
public sealed class SmallRun : IAsyncLifetime
{
    public const string Collection = "console";

    private readonly TempFolder _folder = new();

    /// <summary>The small campaign file.</summary>
    public static string File { get; } = Path.Combine(AppContext.BaseDirectory, "Campaigns", "small.yaml");

    /// <summary>The folder of runs. The id of the run is "done".</summary>
    public string Root => _folder["runs"];

    public string Run => Path.Combine(Root, "done");

    internal CliResult Result { get; private set; } = null!;

    public async Task InitializeAsync() =>
        Result = (await ConsoleRun.RunAsync("run", File, "--runs", Root, "--id", "done")).Expect(ExitCode.Ok);

    public Task DisposeAsync()
    {
        _folder.Dispose();
        return Task.CompletedTask;
    }
}

/// <summary>The tests that capture the console of this process. They run sequentially.</summary>
[CollectionDefinition(SmallRun.Collection)]
public sealed class ConsoleCollection : ICollectionFixture<SmallRun>;

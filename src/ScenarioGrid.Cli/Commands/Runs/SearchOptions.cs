using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Cli.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Grains.Hosting;

namespace ScenarioGrid.Cli.Commands.Runs;

/// <summary>The options that determine where a search runs: in this process or on a cluster.</summary>
internal sealed class SearchOptions
{
    private readonly Option<bool> _noColor = CommonOptions.NoColor();

    public Option<string?> Cluster { get; } = ClusterOption.Create(
        "Cluster that computes, or none (default: SCENARIOGRID_CLUSTER, a running local cluster, or else this "
        + "process)");

    public Option<string> Runs { get; } = CommonOptions.Runs();

    public Option<int> Workers { get; } = CommonOptions.Workers();

    public Option<int> Block { get; } = CommonOptions.Block();

    /// <summary>Adds the options to a command.</summary>
    public void AddTo(Command command) => CommonOptions.AddTo(command, Runs, Cluster, Block, Workers, _noColor);

    /// <summary>Returns the options for the simulations that run in this process outside a silo.</summary>
    public ParallelOptions GetParallelOptions(ParseResult parsed, CancellationToken stop) => new()
    {
        MaxDegreeOfParallelism = CommonOptions.CheckWorkers(parsed.GetValue(Workers)),
        CancellationToken = stop,
    };

    /// <summary>Runs a search.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="campaign">The campaign to search.</param>
    /// <param name="search">The search.</param>
    /// <param name="stop">Interrupts the search. Repeating the command continues it.</param>
    public async Task<int> RunAsync(
        ParseResult parsed, Campaign campaign, Func<SearchRounds, Terminal, Task<int>> search,
        CancellationToken stop) => await RunOnGridAsync(parsed, campaign, async (grid, terminal) =>
    {
        await using var rounds = new SearchRounds(grid, parsed.GetValue(Runs)!, parsed.GetValue(Block), terminal);
        return await search(rounds, terminal);
    }, stop);

    /// <summary>Connects to the cluster, or starts a silo in this process, and runs an analysis on it.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="campaign">The largest campaign that the analysis runs.</param>
    /// <param name="analyse">The analysis.</param>
    /// <param name="stop">Interrupts the analysis.</param>
    public async Task<int> RunOnGridAsync(
        ParseResult parsed, Campaign campaign, Func<SearchGrid, Terminal, Task<int>> analyse, CancellationToken stop)
    {
        var block = CommonOptions.CheckBlock(parsed.GetValue(Block));
        var workers = CommonOptions.CheckWorkers(parsed.GetValue(Workers));
        var terminal = new Terminal(parsed.GetValue(_noColor));
        try
        {
            if (ClusterOption.Find(parsed.GetValue(Cluster)) is { } address)
            {
                if (parsed.GetValue(Cluster) is null)
                {
                    terminal.WriteMessage($"using the cluster at {address}; to compute here, add --cluster none");
                }

                await using var link = await ClusterConnection.OpenAsync(address, terminal, stop);
                return await analyse(SearchGrid.FromCluster(link, campaign.Catalog), terminal);
            }

            CommonOptions.CheckMemory(new ScenarioPlan(campaign, block), workers);
            await using var embedded = await EmbeddedGrid.StartAsync(
                campaign.Catalog, workers, store: UserCache.OpenSimulations());
            return await analyse(SearchGrid.FromEmbedded(embedded, campaign.Catalog), terminal);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            terminal.WriteMessage("interrupted; run the same command again to continue");
            return ExitCode.Interrupted;
        }
    }
}

using System.Diagnostics;
using ScenarioGrid.Client;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Reporting.Summary;

namespace ScenarioGrid.Cli.Output;

/// <summary>Prints what a running campaign says about its grid, whenever its results have doubled.</summary>
/// <remarks>Each summary reads all results so far, so together they read fewer than twice as many.</remarks>
internal sealed class InterimSummary(RemoteCluster cluster, Terminal terminal)
{
    private const int MinResults = 128;

    /// <summary>Beyond this number of results, a summary would take minutes. <c>show</c> still gives one.</summary>
    private const int MaxResults = 1 << 16;

    /// <summary>A campaign that ends sooner needs no summary.</summary>
    private static readonly TimeSpan MinInterval = TimeSpan.FromSeconds(5);

    private readonly Stopwatch _sinceLast = Stopwatch.StartNew();
    private long _shown;

    public async Task UpdateAsync(CampaignStatus status)
    {
        var hasGrown = status.Done >= Math.Max(MinResults, Math.Min(2 * _shown, status.Cells)) && status.Done > _shown;
        if (!hasGrown || status.Done > MaxResults || _sinceLast.Elapsed < MinInterval)
        {
            return;
        }

        var record = await ClusterRecord.OpenAsync(cluster, status);
        foreach (var line in await record.TryAnalyseAsync() is { } run ? GridText.ListLines(run) : [])
        {
            terminal.WriteMessage(line);
        }

        _shown = status.Done;
        _sinceLast.Restart();
    }
}

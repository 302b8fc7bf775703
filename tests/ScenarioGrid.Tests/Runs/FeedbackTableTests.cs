using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Tests.Runs;

public sealed class FeedbackTableTests : IDisposable
{
    /// <summary>Arbitrary values for the cells 7 and 3, including some that only an exact format preserves.</summary>
    private static readonly FeedbackAttribution[] Attributions =
    [
        new(7, "vaults", new LoopEffect(29e6, 5.9e6, 1.0 / 3), new LoopEffect(5.4e6, 0, double.NegativeInfinity)),
        new(7, "perps", new LoopEffect(1, 2, 3), new LoopEffect(4, 5, 6)),
        new(3, "vaults", default, default),
    ];

    private readonly string _root = Directory.CreateTempSubdirectory("scenariogrid-test-").FullName;

    public void Dispose() => Directory.Delete(_root, recursive: true);

    [Fact]
    public async Task The_table_has_one_exact_row_for_each_cell_and_instance()
    {
        using var folder = CreateFolder();

        folder.AmendRecord(new RecordFile(RunLayout.Feedback, to => FeedbackTable.WriteAsync(to, Attributions).Wait()));

        using var file = ChecksummedParquet.Open(Path.Combine(folder.FullPath, RunLayout.Feedback));
        Assert.Equal(Attributions.Select(loop => loop.Cell), await file.ReadAsync<long>(0));
        Assert.Equal(Attributions.Select(loop => loop.Instance), await file.ReadTextsAsync(1));
        Assert.Equal(Attributions.Select(loop => loop.Liquidated.AddedLowerBound), await file.ReadAsync<double>(4));
        Assert.Equal(Attributions.Select(loop => loop.BadDebt.AddedLowerBound), await file.ReadAsync<double>(7));
    }

    private RunFolder CreateFolder()
    {
        const string Text = """
            version: 1
            campaign: loops
            seed: 1
            paths: 8
            scenario: {horizon: 10m, tick: 1m, instances: {eth: {kind: gbm-market}}}
            """;
        return RunFolder.Create(_root, "run", TestCampaigns.Parse(Text), blockPaths: 64, DateTime.UnixEpoch);
    }
}

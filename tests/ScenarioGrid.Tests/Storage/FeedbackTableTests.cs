using ScenarioGrid.Analysis.Attribution;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Tests.Storage;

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
    public void The_requested_cells_are_read_back_bit_for_bit()
    {
        using var folder = CreateFolder();
        Assert.Null(FeedbackTable.Read(folder, [7]));
        FeedbackTable.Write(folder, Attributions);
        Assert.Equal(Attributions, FeedbackTable.Read(folder, [3, 7]));
        Assert.Equal(Attributions[..2], FeedbackTable.Read(folder, [7]));
        Assert.Null(FeedbackTable.Read(folder, [7, 8]));
    }

    [Fact]
    public void A_file_with_one_bit_flipped_counts_as_missing()
    {
        using var folder = CreateFolder();
        FeedbackTable.Write(folder, Attributions);
        var file = Assert.Single(folder.Files(FeedbackTable.Name));
        var bytes = File.ReadAllBytes(file);
        bytes[40] ^= 1;
        File.WriteAllBytes(file, bytes);
        Assert.Null(FeedbackTable.Read(folder, [7]));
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

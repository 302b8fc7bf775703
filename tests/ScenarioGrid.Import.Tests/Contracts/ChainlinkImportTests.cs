using System.Numerics;
using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Feeds;
using ScenarioGrid.Import.Results;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Import.Tests.Nodes;
using static ScenarioGrid.Import.Tests.Nodes.FakeNode;

namespace ScenarioGrid.Import.Tests.Contracts;

public sealed class ChainlinkImportTests : IDisposable
{
    private const long Hour = 3600;
    private const string RoundData = "getRoundData(uint80)";

    /// <summary>Midnight on 1 November 2023.</summary>
    private const long Start = 1_698_796_800;

    private static readonly Address Feed = At(1);

    private readonly FakeNode _node = new();
    private readonly ChainlinkImporter _importer = new(Feed);
    private readonly SortedDictionary<BigInteger, byte[]> _rounds = [];

    public ChainlinkImportTests() => _node
        .Define(Feed, "decimals()", 2)
        .Define(Feed, "description()", _ => Text("ETH / USD"))
        .Define(Feed, "latestRoundData()", _ => _rounds.Values.Last())
        .Define(Feed, RoundData, id => _rounds.GetValueOrDefault(id[0]));

    public void Dispose() => _node.Dispose();

    [Fact]
    public async Task A_bar_contains_the_answers_that_were_current_during_it()
    {
        AddHourly(1, count: 120, Start);
        Add(1, 121, Start + 119 * Hour + 600, 900);
        Add(1, 122, Start + 119 * Hour + 1200, 2500);
        Add(1, 123, Start + 119 * Hour + 1800, 2100.5);
        Add(1, 124, Start + 121 * Hour + 1, 3000);
        var result = await _node.ImportAsync(_importer);
        var bars = result.GetRows("prices.csv");

        Assert.Equal(["2023-11-05T23:00:00Z", "2120", "2500", "900", "2100.5"], bars[^2]);
        Assert.Equal(["2023-11-06T00:00:00Z", "2100.5", "2100.5", "2100.5", "2100.5"], bars[^1]);
        Assert.Equal("3000 USD", result.GetParameter("market", "spot").Value);
        Assert.NotNull(result.LoadCampaign().Current);
    }

    [Theory]
    [Trait("Length", "Long")]
    [InlineData(1)]
    [InlineData(64)]
    [InlineData(4096)]
    [InlineData(4200)]
    public async Task An_earlier_phase_is_read_up_to_the_first_round_of_the_next_despite_a_missing_round(int missing)
    {
        for (var number = 1; number <= 4300; number++)
        {
            Add(1, number, Start + 60 * number, 2000);
        }

        _rounds.Remove(GetId(1, missing));
        AddHourly(3, count: 5, Start + 60 * 4250);
        var rows = (await _node.ImportAsync(_importer)).GetRows("rounds.csv");

        Assert.Equal(Enumerable.Range(1, 4249).Where(number => number != missing).Select(number => $"{number}"),
            rows.Where(row => row[0] == "1").Select(row => row[1]));
        Assert.Equal(5, rows.Count(row => row[0] == "3"));
    }

    [Fact]
    public async Task The_history_is_bounded_by_a_time_a_block_or_a_number_of_rounds()
    {
        AddHourly(1, count: 300, _node.Timestamp - 299 * Hour);
        async Task<int> CountAsync(ChainlinkImporter importer) =>
            (await _node.ImportAsync(importer)).GetRows("rounds.csv").Length;

        // The round that was current at the start is included.
        var since = DateTimeOffset.FromUnixTimeSeconds(_node.Timestamp - 10 * Hour - 1);
        Assert.Equal(12, await CountAsync(new ChainlinkImporter(Feed) { Since = since }));
        Assert.Equal(4, await CountAsync(new ChainlinkImporter(Feed) { FromBlock = _node.LatestBlock - 900 }));
        Assert.Equal(260, await CountAsync(new ChainlinkImporter(Feed) { Rounds = 260 }));
        Assert.Single((await _node.ImportAsync(new ChainlinkImporter(Feed) { Rounds = 5, Since = since })).Warnings);
        await _node.FailAsync(new ChainlinkImporter(Feed) { FromBlock = 5000 }, ImportFailure.InvalidInput);
    }

    [Fact]
    public async Task Rounds_without_a_positive_answer_of_their_own_do_not_become_prices()
    {
        AddHourly(1, count: 200, _node.Timestamp - 199 * Hour);
        Add(1, 10, _node.Timestamp - 190 * Hour, -5);
        _rounds[GetId(1, 20)] = Words(GetId(1, 20), 0, 0, 0, GetId(1, 20));
        _rounds[GetId(1, 30)] = Words(GetId(1, 30), 1, 0, _node.Timestamp - 170 * Hour, GetId(1, 29));
        var result = await _node.ImportAsync(_importer);

        Assert.Equal(198, result.GetRows("rounds.csv").Length);
        Assert.All(result.GetRows("prices.csv"), bar => Assert.StartsWith("2", bar[3], StringComparison.Ordinal));
        Assert.Single(result.Warnings);
    }

    [Theory]
    [InlineData(3600, 0.005)]
    [InlineData(86_400, 0.02)]
    [InlineData(1200, 0.003)]
    public void The_heartbeat_and_the_deviation_are_recovered_from_a_simulated_feed_with_an_outage(
        int heartbeat, double deviation)
    {
        var random = new Random(1);
        var stepDeviation = 0.6 * Math.Sqrt(12 / (365 * 86_400.0));
        List<FeedRound> rounds = [new(1, 1, 0, 200_000_000_000, 8)];
        var price = 2000.0;
        for (var time = 12; rounds.Count < 400; time += 12)
        {
            price *= Math.Exp(stepDeviation * Math.Sqrt(12) * (random.NextDouble() - 0.5));
            var age = time - rounds[^1].Time;
            var isDue = Math.Abs(price / rounds[^1].Price - 1) >= deviation || age >= heartbeat;
            if (isDue && (rounds.Count != 200 || age > 5 * heartbeat))
            {
                rounds.Add(new FeedRound(1, rounds.Count + 1, time, new BigInteger(price * 1e8), 8));
            }
        }

        var triggers = new FeedTriggers([.. rounds]);

        Assert.Equal(heartbeat, triggers.Heartbeat);
        Assert.InRange(triggers.Deviation, deviation, 1.05 * deviation);
    }

    [Fact]
    public async Task A_history_without_early_updates_leaves_the_deviation_assumed_and_reports_a_stale_feed()
    {
        AddHourly(1, count: 50, Start);
        var result = await _node.ImportAsync(_importer);

        Assert.Equal(Origin.Estimated, result.GetParameter("feed", "heartbeat").Origin);
        Assert.Equal(Origin.Assumed, result.GetParameter("feed", "deviation").Origin);
        Assert.Contains("2023-11-03T01:00:00Z", Assert.Single(result.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_feed_in_another_unit_needs_its_price_and_a_hostile_name_leaves_the_campaign_valid()
    {
        AddHourly(1, count: 3, Start);
        _node.Define(Feed, "description()", _ => Text("[USD](x)\nlimits: [] / ETH"))
            .Define(Feed, "aggregator()", At(2)).Define(At(2), "minAnswer()", 10)
            .Define(At(2), "maxAnswer()", BigInteger.One << 175);
        await _node.FailAsync(_importer, ImportFailure.InvalidInput);
        var result = await _node.ImportAsync(new ChainlinkImporter(Feed) { QuotePrice = 2 });

        Assert.Equal("4006 USD", result.GetParameter("market", "spot").Value);
        Assert.Equal("0.2 USD", result.GetParameter("feed", "minAnswer").Value);
        Assert.DoesNotContain('[', result.LoadCampaign().Description);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(Start + 100 * Hour)]
    [InlineData(long.MaxValue)]
    public async Task An_impossible_time_fails_the_import(long time)
    {
        AddHourly(1, count: 10, Start);
        Add(1, 5, time, 2000);

        await _node.FailAsync(_importer, ImportFailure.InvalidData);
    }

    [Fact]
    public async Task A_contract_without_a_history_is_rejected()
    {
        Add(1, long.MaxValue, Start, 2000);
        await _node.FailAsync(new ChainlinkImporter(Feed) { Rounds = 500 }, ImportFailure.InvalidInput);
        _node.Define(Feed, RoundData, _ => _rounds.Values.Last());
        await _node.FailAsync(_importer, ImportFailure.InvalidData);
        await _node.Define(Feed, "latestRoundData()", _ => null).FailAsync(_importer, ImportFailure.InvalidInput);
    }

    [Theory]
    [InlineData(1, 20, 1e10)]
    [InlineData(1, 20, 1e-3)]
    [InlineData(50, 1, 1e10)]
    [InlineData(50, 5, 100)]
    public async Task Rounds_of_another_scale_are_left_out_of_the_prices(int first, int count, double scale)
    {
        AddHourly(1, count: 130, Start);
        foreach (var number in Enumerable.Range(first, count))
        {
            Add(1, number, Start + (number - 1) * Hour, 2000 * scale);
        }

        var bars = (await _node.ImportAsync(_importer)).GetRows("prices.csv");

        Assert.All(bars.SelectMany(bar => bar.Skip(1)), price => Assert.Matches("^2[01][0-9]{2}$", price));
        Assert.Equal(first == 1 ? "2021" : "2001", bars[0][1]);
    }

    [Fact]
    public async Task A_latest_answer_of_another_scale_ends_the_import()
    {
        AddHourly(1, count: 30, Start);
        Add(1, 31, Start + 30 * Hour, 2e6);

        await _node.FailAsync(_importer, ImportFailure.InvalidInput);
    }

    private static BigInteger GetId(int phase, long number) => ((BigInteger)phase << 64) + number;

    private void Add(int phase, long number, long time, double price)
    {
        var id = GetId(phase, number);
        _rounds[id] = Words(id, new BigInteger(100 * price), time, time, id);
    }

    /// <summary>Adds one round an hour, whose price is 2000 plus its number.</summary>
    private void AddHourly(int phase, int count, long start)
    {
        for (var number = 1; number <= count; number++)
        {
            Add(phase, number, start + (number - 1) * Hour, 2000 + number);
        }
    }
}

using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Tests.Bands;
using ScenarioGrid.Tests.Models.Lending;
using static System.FormattableString;

namespace ScenarioGrid.Tests.Contracts;

/// <summary>Runs whole campaigns on the books and prices of crises that were recorded on Aave's contracts.</summary>
public sealed class CrisisTests
{
    /// <summary>The largest accepted difference, as a share of the debt that the contracts liquidated.</summary>
    private const double Bound = 0.0015;

    private const string MostProfitable = "most-profitable";

    /// <summary>Results that several tests need. The tests of one class do not run in parallel.</summary>
    private static readonly Dictionary<string, (double Liquidated, double BadDebt)> Results = [];

    public static TheoryData<string, string> Crises => new()
    {
        { "crash", "aave-3.0" }, { "crash", "aave-3.6" }, { "squeeze", "aave-3.0" }, { "squeeze", "aave-3.6" },
        { "squeeze-without-interest", "aave-3.6" },
    };

    [Theory]
    [MemberData(nameof(Crises))]
    public void Liquidations_and_bad_debt_are_within_15_basis_points_of_the_contracts(string crisis, string rules)
    {
        var contracts = Read(crisis).Runs.Single(run => run.Rules == rules && run.Strategy == MostProfitable);
        var tolerance = Bound * contracts.Liquidated;

        var simulated = Simulate(crisis, rules, MostProfitable);

        // Otherwise a model without any bad debt would pass.
        Assert.True(contracts.FinalBadDebt > 2 * tolerance);
        Assert.Equal(contracts.Liquidated, simulated.Liquidated, tolerance);
        Assert.Equal(contracts.FinalBadDebt, simulated.BadDebt, tolerance);
    }

    [Fact]
    public void The_oracles_of_the_campaign_report_the_recorded_prices()
    {
        var recording = Read("crash");
        var book = CreateBook(recording, "aave-3.6");
        string[] symbols = [.. book.VolatileReserves.Select(reserve => reserve.Symbol)];
        string[] ports = [.. symbols.Select(symbol => RecordedBook.GetInstanceName(symbol, "feed") + ".price")];

        var series = CampaignRuns.RecordSeries(book.Load(LenderForm.SeveralAssets), ports);

        foreach (var (symbol, ticks) in symbols.Zip(series))
        {
            Assert.Equal(recording.Prices.Length, ticks.Length);
            Assert.All(ticks, (paths, tick) => Assert.Equal(1, paths[0] / recording.Prices[tick][symbol], 1e-6));
        }
    }

    [Fact]
    public void The_documentation_states_the_results_of_the_crises()
    {
        List<string> lines =
        [
            "| Crisis | Rules | Scripted keeper | `pairChoice` | Liquidated | Difference | Bad debt | Difference |",
            "|---|---|---|---|--:|--:|--:|--:|",
        ];
        foreach (var crisis in (string[])["crash", "squeeze", "squeeze-without-interest"])
        {
            lines.AddRange(Read(crisis).Runs.Where(run => run.Strategy == MostProfitable)
                .Select(run => Describe(crisis, run, MostProfitable)));
        }

        foreach (var run in Read("crash").Runs)
        {
            lines.Add(Describe("crash", run, run.Strategy == MostProfitable ? "pro-rata" : MostProfitable));
        }

        ValidationPage.AssertTable("crises", lines);
    }

    private static string Describe(string crisis, CrisisRun run, string pairChoice)
    {
        var simulated = Simulate(crisis, run.Rules, pairChoice);
        string Compare(double contracts, double model) =>
            Invariant($"{contracts / 1e6:0.00}M | {100 * (model - contracts) / run.Liquidated:+0.00;-0.00;0.00} %");

        var liquidated = Compare(run.Liquidated, simulated.Liquidated);
        var badDebt = Compare(run.FinalBadDebt, simulated.BadDebt);
        var keeper = run.Strategy.Replace('-', ' ');
        var name = crisis.Replace('-', ' ');
        return $"| {name} | `{run.Rules}` | {keeper} | `{pairChoice}` | {liquidated} | {badDebt} |";
    }

    private static CrisisRecording Read(string crisis) => Recordings.Read<CrisisRecording>($"crisis-{crisis}");

    private static RecordedBook CreateBook(CrisisRecording recording, string rules) =>
        new(rules, recording, recording.Accounts)
        {
            Deposits = recording.Deposits,
            Prices = recording.Prices,
            TickSeconds = recording.StepSeconds,
        };

    private static (double Liquidated, double BadDebt) Simulate(string crisis, string rules, string pairChoice)
    {
        var key = $"{crisis} {rules} {pairChoice}";
        if (!Results.TryGetValue(key, out var result))
        {
            var campaign = CreateBook(Read(crisis), rules).Load(LenderForm.SeveralAssets, $"pairChoice: {pairChoice}");
            var means = CampaignRuns.RunMeans(campaign with { StressCases = StressCaseSet.None });
            result = (means("lender.liquidated"), means("lender.badDebt"));
            Results.Add(key, result);
        }

        return result;
    }
}

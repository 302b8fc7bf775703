using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Margin.Parts;
using ScenarioGrid.Models.Parts.Options;

namespace ScenarioGrid.Models.Tests.Margin.Parts;

/// <summary>
/// Tests at a price of 1000. Each kind of trader holds a pair [puts, calls] of one-week options, and a number of
/// perpetuals.
/// </summary>
public class OptionMarginTests
{
    /// <summary>
    /// Derive's standard margin. A perpetual needs 10 % initial and 6.5 % maintenance margin. A short option needs 15 %
    /// less its out-of-the-money amount, and 9 %. A long option needs its value.
    /// </summary>
    [Fact]
    public void Standard_margin_is_the_sum_of_the_margins_of_the_legs()
    {
        var (initial, maintenance) =
            ComputeMargins(MarginModel.Cross, options: [[-2, 0], [0, 3]], perpetuals: [1, 0], out var mark);

        // The put's strike is half a step of 0.08 below the price, scaled from 30 to 7 days.
        var strike = 1000 * Math.Exp(-0.04 * Math.Sqrt(7 / 30.0));
        Assert.Equal(2 * (150 - (1000 - strike)) + 100, initial[0], 1e-9);
        Assert.Equal(2 * 90 + 65, maintenance[0], 1e-9);
        Assert.Equal((3 * mark, 3 * mark), (initial[1], maintenance[1]));
    }

    /// <summary>
    /// A long put and a long perpetual added to a short call increase the margin per leg, but reduce the scenario loss.
    /// </summary>
    [Fact]
    public void Portfolio_margin_recognises_offsetting_legs()
    {
        double[][] held = [[1, -1]];
        var (alone, _) = ComputeMargins(MarginModel.Derive, [[0, -1]], [0], out _);
        var (both, _) = ComputeMargins(MarginModel.Derive, held, [1], out _);
        Assert.True(both[0] < 0.6 * alone[0], $"{both[0]} against {alone[0]}");
    }

    /// <summary>A put and a call of one week at a volatility of 80 %, with perpetuals.</summary>
    [Theory]
    [InlineData(1, 1, 0)]
    [InlineData(5, -10, 2)]
    [InlineData(-1, -1, 0)]
    [InlineData(-1, 1, -1)]
    public void The_Derive_model_matches_an_independent_implementation(double puts, double calls, double perpetuals)
    {
        const double Week = 7 * 86_400;

        // Derive's extreme scenarios, as price multiples and weights.
        var extremes = new[] { 0.34, 0.67, 1.5, 2, 3, 4, 5, 6 }
            .Select(multiple => (multiple, 0.1386 / Math.Abs(multiple - 1)))
            .ToArray();
        var spacing = Math.Exp(0.04 * Math.Sqrt(7 / 30.0));
        HeldOption[] held = [new(puts, 1000 / spacing, -1, 0.8), new(calls, 1000 * spacing, 1, 0.8)];
        var expected = new PortfolioMarginRules(0.5, 0.3, 0.4, extremes).Compute(
            1000, 1000, Week, 0, held, perpetuals, 1000);

        var (initial, maintenance) = ComputeMargins(MarginModel.Derive, [[puts, calls]], [perpetuals], out _);

        var shorts = Math.Max(-puts, 0) + Math.Max(-calls, 0);

        // Derive adds 0.5 % of the price per short option and 2 % per perpetual.
        Assert.Equal(-expected.Worst + 5 * shorts + 20 * Math.Abs(perpetuals), initial[0], 1e-7);
        Assert.Equal(expected.Maintenance - expected.Initial, initial[0] - maintenance[0], 1e-7);
    }

    [Fact]
    public void An_account_without_options_has_the_same_margin_under_every_model()
    {
        var byLegs = ComputeMargins(MarginModel.Cross, [[0, 1]], [0, 1], out _);
        var byGrid = ComputeMargins(MarginModel.Grid35, [[0, 1]], [0, 1], out _);
        Assert.Equal(byLegs.Initial[1], byGrid.Initial[1]);
    }

    [Fact]
    public void Liquidators_do_not_act_when_the_reward_is_below_their_cost()
    {
        var margin = new OptionMargin(new());
        margin.CreateHarness().Set(margin.Reach, 0.7).Set(margin.CostShare, 0.01);
        double LiquidatedShare(double equity, double reward) =>
            margin.GetLiquidationShare(i: 0, equity, margin: 100, reward, size: 1000, isInAuction: false)[0];
        Assert.Equal(0.7, LiquidatedShare(equity: 0, reward: 10));
        Assert.Equal(0, LiquidatedShare(equity: 0, reward: 9.9));
        Assert.Equal(0, LiquidatedShare(equity: 100, reward: 10));

        // The margin of 100 plus its buffer of 15 % leaves a deficit of 25, and selling everything raises 80.
        Assert.Equal(25 / (25 + 80.0), LiquidatedShare(equity: 90, reward: 10), 1e-12);
    }

    /// <summary>
    /// Cases from Derive's auctions (v2-core, liquidationTests.json). The inputs are the account value, its margin with
    /// a 20 % buffer, its cash, and the discount at the start, after 30 seconds and after ten minutes.
    /// </summary>
    [Theory]
    [InlineData(119.306330180774724, -147.570009424790, 0, 0.98, 0.557941285425569, 65.2346086760595)]
    [InlineData(119.308718797352, -147.567185154113, 0, 0.926, 0.571861527362325, double.NaN)]
    [InlineData(137.373409208035, -82.8083162660419, 9.54862625958839, 0.8 * (1 - 500 / 14_400.0), 0.433401449711588,
        42.7806834845039)]
    public void A_liquidation_sells_only_enough_to_restore_the_margin(
        double value, double margin, double cash, double discount, double share, double paid)
    {
        var bid = (value - cash) * discount;
        var sold = OptionMargin.ShareToRestoreMargin(-margin, cash + bid)[0];
        Assert.Equal(share, sold, 1e-9);
        Assert.Equal(double.IsNaN(paid) ? sold * bid : paid, sold * bid, 1e-9);
    }

    private static (double[] Initial, double[] Maintenance) ComputeMargins(
        MarginModel model, double[][] options, double[] perpetuals, out double callMark)
    {
        var book = new OptionBook(new() { Expiries = new(1), Strikes = new(2) });
        var smile = book.Smile;
        var harness = book.CreateHarness().Set(smile.CurrentVariance, 0.64).Set(smile.LongRunVariance, 0.64)
            .Set(smile.ReversionSpeed, 1).Set(smile.Fading, 1);
        book.Open(harness.Tick, i: 0, price: 1000);
        callMark = book.Mark[1, 0][0];

        // The reference values have the add-on of Derive's test cases.
        var margin = new OptionMargin(new() { MarginModel = model, PerpetualAddOn = new(0.015) });
        margin.Price(book, 0, 1000);
        var initial = new Vec[perpetuals.Length];
        var maintenance = new Vec[perpetuals.Length];
        for (var kind = 0; kind < perpetuals.Length; kind++)
        {
            var sizes = options.ElementAtOrDefault(kind) ?? [];
            Holding[] held = [.. sizes.Select((size, contract) => new Holding(contract, size))];
            var positions =
                new MarginPositions(held, perpetuals[kind], new Vec[1], hasPortfolioMargin: held.Length > 0);
            margin.Compute(positions, initial.AsSpan(kind), maintenance.AsSpan(kind));
        }

        return ([.. initial.Select(v => v[0])], [.. maintenance.Select(v => v[0])]);
    }
}

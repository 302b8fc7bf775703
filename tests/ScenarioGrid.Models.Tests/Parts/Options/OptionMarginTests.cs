using ScenarioGrid.Models.Parts.Options;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Parts.Options;

public class OptionMarginTests
{
    /// <summary>Derive's standard margin: for a perpetual 10 % of the price opens it and 6.5 % keep it; for a short
    /// option 15 %, less what it is out of the money, and 9 %; who is long pays what the option is worth.</summary>
    [Fact]
    public void Legs_are_asked_one_by_one()
    {
        var (first, least) = Ask(MarginModel.Cross, [[-2, 0], [0, 3]], [1, 0], out var mark);
        var strike = 1000 * Math.Exp(-0.04 * Math.Sqrt(7 / 30.0));
        Assert.Equal(2 * (150 - (1000 - strike)) + 100, first[0], 1e-9);
        Assert.Equal(2 * 90 + 65, least[0], 1e-9);
        Assert.Equal((3 * mark, 3 * mark), (first[1], least[1]));
    }

    /// <summary>A long call against a short one: by legs it costs, by scenarios it protects.</summary>
    [Fact]
    public void A_grid_sees_that_legs_protect_each_other()
    {
        double[][] held = [[1, -1]];
        var (alone, _) = Ask(MarginModel.Derive, [[0, -1]], [0], out _);
        var (both, _) = Ask(MarginModel.Derive, held, [1], out _);
        Assert.True(both[0] < 0.6 * alone[0], $"{both[0]} against {alone[0]}");
    }

    /// <summary>A put and a call of one week at a volatility of 80 %, with perpetuals.</summary>
    [Theory]
    [InlineData(1, 1, 0)]
    [InlineData(5, -10, 2)]
    [InlineData(-1, -1, 0)]
    [InlineData(-1, 1, -1)]
    public void The_derive_model_asks_what_the_independent_rules_ask(double puts, double calls, double perpetuals)
    {
        const double Week = 7 * 86_400;
        var tails = new[] { 0.34, 0.67, 1.5, 2, 3, 4, 5, 6 }.Select(x => (x, 0.1386 / Math.Abs(x - 1))).ToArray();
        var spacing = Math.Exp(0.04 * Math.Sqrt(7 / 30.0));
        HeldOption[] held = [new(puts, 1000 / spacing, -1, 0.8), new(calls, 1000 * spacing, 1, 0.8)];
        var expected = new PortfolioMarginRules(0.5, 0.3, 0.4, tails).Of(1000, 1000, Week, 0, held, perpetuals, 1000);

        var (initial, maintenance) = Ask(MarginModel.Derive, [[puts, calls]], [perpetuals], out _);

        var shorts = Math.Max(-puts, 0) + Math.Max(-calls, 0);
        Assert.Equal(-expected.Worst + 5 * shorts + 20 * Math.Abs(perpetuals), initial[0], 1e-7);
        Assert.Equal(expected.Maintenance - expected.Initial, initial[0] - maintenance[0], 1e-7);
    }

    [Fact]
    public void Who_has_no_options_pays_the_same_under_every_model()
    {
        var byLegs = Ask(MarginModel.Cross, [[0, 1]], [0, 1], out _);
        var byGrid = Ask(MarginModel.Grid35, [[0, 1]], [0, 1], out _);
        Assert.Equal(byLegs.Initial[1], byGrid.Initial[1]);
    }

    [Fact]
    public void Only_makers_have_more_than_fits_into_an_account()
    {
        var (one, _) = Ask(MarginModel.Derive, [[-1, 0], [-1, 0]], [0, 0], out _);
        var (split, _) = Ask(MarginModel.Derive, [[-1, 0], [-1, 0]], [0, 0], out _, split: 2);
        Assert.Equal((2 * one[0], one[1]), (split[0], split[1]));
    }

    [Fact]
    public void Liquidators_stay_away_where_their_reward_does_not_pay()
    {
        var margin = new OptionMargin(new());
        margin.Hold().Set(margin.Reach, 0.7).Set(margin.CostShare, 0.01);
        double Taken(double equity, double reward) => margin.Takes(0, equity, 100, reward, 1000)[0];
        Assert.Equal((0.7, 0, 0), (Taken(0, 10), Taken(0, 9.9), Taken(100, 10)));
        Assert.Equal(25 / (25 + 80.0), Taken(90, 10), 1e-12);
    }

    /// <summary>Derive's auctions (v2-core, liquidationTests.json): the worth of an account, its margin with a buffer
    /// of a fifth, what of it is cash, and the discount by then: at once, after 30 seconds and after ten
    /// minutes.</summary>
    [Theory]
    [InlineData(119.306330180774724, -147.570009424790, 0, 0.98, 0.557941285425569, 65.2346086760595)]
    [InlineData(119.308718797352, -147.567185154113, 0, 0.926, 0.571861527362325, double.NaN)]
    [InlineData(137.373409208035, -82.8083162660419, 9.54862625958839, 0.8 * (1 - 500 / 14_400.0), 0.433401449711588,
        42.7806834845039)]
    public void No_more_is_sold_than_mends_an_account(
        double worth, double margin, double cash, double discount, double share, double paid)
    {
        var bid = (worth - cash) * discount;
        var sold = OptionMargin.Mending(-margin, cash + bid)[0];
        Assert.Equal(share, sold, 1e-9);
        Assert.Equal(double.IsNaN(paid) ? sold * bid : paid, sold * bid, 1e-9);
    }

    private static (double[] Initial, double[] Maintenance) Ask(
        MarginModel model, double[][] options, double[] tokens, out double callMark, double split = 1)
    {
        var book = new OptionBook(new() { Expiries = new(1), Strikes = new(2) });
        var smile = book.Smile;
        var harness = book.Hold().Set(smile.Now, 0.64).Set(smile.Later, 0.64).Set(smile.Return, 1).Set(smile.Fading, 1);
        book.Open(harness.Tick, 0, 1000);
        callMark = book.Mark[1, 0][0];
        var margin = new OptionMargin(new() { MarginModel = model });
        margin.Hold().Set(margin.SplitCost, split);
        margin.Begin(book);
        Vec[] held = [.. tokens.Select(t => (Vec)t)], initial = new Vec[held.Length], least = new Vec[held.Length];
        margin.Ask(book, 0, 1000, new MarginPositions(options, held, new Vec[held.Length]), initial, least);
        return ([.. initial.Select(v => v[0])], [.. least.Select(v => v[0])]);
    }
}

using ScenarioGrid.Models.Attacks;

namespace ScenarioGrid.Models.Tests.Attacks;

/// <summary>Compound, July 2024: 633,636 votes to beat at 48.1 USD each, for a treasury of 24M USD.</summary>
public class VoteBuyingTests
{
    private const double Price = 48.1;
    private const double Votes = 633_636;
    private const double Treasury = 24e6;

    private static readonly VoteBuying.Parameters Buyer = new()
    {
        Margin = new(0), RetainedShare = new(1), BuyImpact = new(0.0001), Budget = new(40e6),
    };

    [Fact]
    public void The_capital_needed_exceeds_the_gain_but_the_net_cost_is_small()
    {
        var (attack, _) = Run(Buyer);
        Assert.Equal(30.5e6, Value(attack.Capital), 0.01 * 30.5e6);
        Assert.InRange(Value(attack.ExpectedCost), 1e6, 4e6);
        Assert.True(Value(attack.Capital) > Value(attack.PotentialGain));
        Assert.Equal(1, Value(attack.Attempted));
    }

    /// <summary>An attacker who targets a treasury of 60M USD and retains 80 % of it.</summary>
    private static readonly VoteBuying.Parameters Attacker = new()
    {
        Margin = new(0), RetainedShare = new(0.8), BuyImpact = new(0), Budget = new(60e6), DailyVolume = new(200_000),
    };

    [Theory]
    [InlineData(0.05, 0, AttackBlocker.Cost)]
    [InlineData(0.2, 1, AttackBlocker.None)]
    public void The_attack_is_profitable_only_if_guardians_are_likely_to_miss_it(
        double passProbability, double attempted, AttackBlocker blocker)
    {
        var (attack, _) = Run(Buyer, passProbability);
        Assert.Equal((attempted, (double)(int)blocker), (Value(attack.Attempted), Value(attack.BlockedBy)));
    }

    [Fact]
    public void The_attack_does_not_start_if_the_votes_exceed_the_budget() =>
        Assert.Equal(
            (int)AttackBlocker.InsufficientBudget, Value(Run(Buyer with { Budget = new(30e6) }).Attack.BlockedBy));

    [Theory]
    [InlineData(1, AttackBlocker.None, Votes)]
    [InlineData(0, AttackBlocker.Unreachable, 0)]
    public void Borrowed_votes_need_no_capital_and_work_only_if_they_count_immediately(
        double atOnce, AttackBlocker blocker, double votes)
    {
        var (attack, harness) = Run(
            Buyer with { Source = VoteSource.Borrowed, Budget = new(1e6) }, passProbability: 1, atOnce);
        Assert.Equal(((double)(int)blocker, votes, 0),
            (Value(attack.BlockedBy), Value(attack.AttackVotes), Value(attack.Capital)));
        harness.Step();
        Assert.Equal(0, Value(attack.AttackVotes));
    }

    [Fact]
    public void Bribed_votes_cost_the_price_fall_that_their_holders_expect()
    {
        var (attack, harness) = Run(Buyer with { Source = VoteSource.Bribed, Bribe = new(0.06), Budget = new(2e6) });
        Assert.Equal((Votes, 1), (Value(attack.AttackVotes), Value(attack.Attempted)));
        Assert.Equal(-0.06 * Votes * Price, Value(attack.Profit), 1e-6);
        harness.Set(attack.IsPending, 1).Step(10);
        Assert.Equal(Votes, Value(attack.AttackVotes));
        var (underfunded, _) = Run(Buyer with { Source = VoteSource.Bribed, Budget = new(1.8e6) });
        Assert.Equal((int)AttackBlocker.InsufficientBudget, Value(underfunded.BlockedBy));
    }

    [Fact]
    public void Votes_are_bought_held_until_the_end_and_sold_again()
    {
        var (attack, harness) = Run(Buyer with { BuyImpact = new(0.01), Fall = new(0.06) });
        harness.Set(attack.IsPending, 1);
        Fill(attack, harness, 400);
        Assert.Equal(Value(attack.AttackVotes), Value(attack.Trader.TotalTokens));
        Assert.InRange(Value(attack.AttackVotes), Votes, 1.0001 * Votes);
        Assert.Equal(Math.Log(0.94), Value(attack.Shift), 1e-12);

        harness.Set(attack.IsPending, 0).Set(attack.Stolen, Treasury);
        Fill(attack, harness, 400);
        Assert.Equal((0, 0, 1), (Value(attack.AttackVotes), Math.Round(Value(attack.Trader.TotalTokens), 6),
            Value(attack.Success)));
        Assert.InRange(Value(attack.Profit), 0.98 * Treasury, Treasury);
    }

    /// <summary>
    /// The attacker needs 400,000 votes at 50 USD. They are bought either in one order from a pool of 1M tokens, or
    /// over ten days at a fifth of a daily volume of 200,000. Reference values come from an independent script with
    /// 40-digit precision.
    /// </summary>
    [Theory]
    [InlineData(9, 33_433_634.236, 0.2, 21_253_092.6112)]
    [InlineData(10, 21_414_213.5624 / 0.997, 0.2, 48e6 - 0.8 * 21_414_213.5624 / 0.997)]
    public void The_cheapest_timely_purchase_method_is_chosen(
        double days, double capital, double resaleShare, double gain)
    {
        var fall = 1 - resaleShare * capital / (400_000 * 50 * 0.997);
        var parameters = Attacker with { Fall = new(fall), MaxWait = new(days * 86_400) };
        var (attack, harness) = Run(parameters, set: SetUpMarket);
        Assert.Equal(capital, Value(attack.Capital), 1e-3);
        Assert.Equal(gain, Value(attack.PotentialGain) - Value(attack.ExpectedCost), 1e-3);
        Fill(attack, harness, 1);
        Assert.Equal(days < 10, Value(attack.Trader.Cash) < 60e6 - 33e6);
    }

    /// <summary>The final price impact is 1.5 times the average impact that the attacker pays.</summary>
    [Fact]
    public void Gradual_buying_raises_the_market_price()
    {
        var (attack, harness) = Run(Attacker, set: SetUpMarket);
        Assert.Equal(0, Value(attack.Shift));
        attack.Trader.Inventory.Span.Fill(200_000);
        harness.Step();
        Assert.Equal(Math.Log(1 + 1.5 * 0.05), Value(attack.Shift), 1e-12);
    }

    [Fact]
    public void Tokens_are_valued_at_the_market_price_while_the_venue_is_down()
    {
        var (attack, harness) = Run(Buyer with { BuyImpact = new(0.01) });
        harness.Set(attack.IsPending, 1);
        Fill(attack, harness, 400);
        var before = Value(attack.Profit);
        harness.Set(attack.Trader.Sales.IsUp, 0).Set(attack.MarketPrice, Price / 2).Step();
        Assert.Equal(-Votes * Price / 2, Value(attack.Profit) - before, tolerance: 1e-3 * Votes * Price);
    }

    /// <summary>Sets up 400,000 votes at 50 USD, a pool of 1M tokens and a daily volatility of 5 %.</summary>
    private static void SetUpMarket(VoteBuying attack, Harness harness)
    {
        var trader = attack.Trader;
        harness.Set(attack.VotesNeeded, 400_000).Set(attack.Prize, 60e6);
        harness.Set(attack.MarketVolatility, 0.05 * Math.Sqrt(365));
        harness.Set(trader.Sales.Spot, 50).Set(trader.Sales.Fee, 0.003);
        harness.Set(trader.Purchases.Reserve, 50e6).Set(trader.Purchases.AveragePrice, 50);
    }

    private static double Value(Lane lane) => lane.Span[0];

    /// <summary>Advances the given number of ticks, with the venue filling all orders at its spot price.</summary>
    private static void Fill(VoteBuying attack, Harness harness, int ticks)
    {
        for (var tick = 0; tick < ticks; tick++)
        {
            harness.Set(attack.Trader.Purchases.Fill, 1).Set(attack.Trader.Sales.Fill, 1).Step();
        }
    }

    private static (VoteBuying Attack, Harness Harness) Run(
        VoteBuying.Parameters p, double passProbability = 1, double atOnce = 0, Action<VoteBuying, Harness>? set = null)
    {
        var attack = new VoteBuying(p);
        var harness = new Harness(attack, seconds: 3600);
        foreach (var (lane, value) in new (Lane, double)[]
        {
            (attack.VotesNeeded, Votes), (attack.PassProbability, passProbability), (attack.CountsAtOnce, atOnce),
            (attack.Prize, Treasury), (attack.Trader.Sales.Spot, Price), (attack.Trader.Sales.IsUp, 1),
            (attack.Trader.Sales.Reserve, 1e6), (attack.Trader.Purchases.Reserve, 1e6 * Price),
            (attack.Trader.Sales.Latency, 1), (attack.Trader.Purchases.AveragePrice, Price),
            (attack.Trader.Sales.AveragePrice, Price),
        })
        {
            harness.Set(lane, value);
        }

        set?.Invoke(attack, harness);
        return (attack, harness.Start().Step());
    }
}

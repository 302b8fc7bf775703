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
        Margin = new(0), RetainedShare = new(1), Purchase = new() { BuyImpact = new(0.0001) }, Budget = new(40e6),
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
        Margin = new(0), RetainedShare = new(0.8), Budget = new(60e6),
        Purchase = new() { BuyImpact = new(0), DailyVolume = new(200_000) },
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
        var (attack, harness) = Run(Buyer with { Purchase = new() { BuyImpact = new(0.01) }, Fall = new(0.06) });
        harness.Set(attack.IsPending, 1);
        Fill(attack, harness, 400);
        Assert.Equal(Value(attack.AttackVotes), Value(attack.TokenPurchase.Trader.TotalTokens));
        Assert.InRange(Value(attack.AttackVotes), Votes, 1.0001 * Votes);
        Assert.Equal(Math.Log(0.94), Value(attack.TokenPurchase.Shift), 1e-12);

        harness.Set(attack.IsPending, 0).Set(attack.Stolen, Treasury);
        Fill(attack, harness, 400);
        var tokens = Math.Round(Value(attack.TokenPurchase.Trader.TotalTokens), 6);
        Assert.Equal((0, 0, 1), (Value(attack.AttackVotes), tokens, Value(attack.Success)));
        Assert.Equal(Treasury, Value(attack.VictimLoss));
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
        var purchase = Attacker.Purchase with { MaxWait = new(days * 86_400) };
        var parameters = Attacker with { Fall = new(fall), Purchase = purchase };
        var (attack, harness) = Run(parameters, set: SetUpMarket);
        Assert.Equal(capital, Value(attack.Capital), 1e-3);
        Assert.Equal(gain, Value(attack.PotentialGain) - Value(attack.ExpectedCost), 1e-3);
        Fill(attack, harness, 1);
        Assert.Equal(days < 10, Value(attack.TokenPurchase.Trader.Cash) < 60e6 - 33e6);
    }

    /// <summary>The final price impact is 1.5 times the average impact that the attacker pays.</summary>
    [Fact]
    public void Gradual_buying_raises_the_market_price()
    {
        var (attack, harness) = Run(Attacker, set: SetUpMarket);
        Assert.Equal(0, Value(attack.TokenPurchase.Shift));
        attack.TokenPurchase.Trader.Inventory.Span.Fill(200_000);
        harness.Step();
        Assert.Equal(Math.Log(1 + 1.5 * 0.05), Value(attack.TokenPurchase.Shift), 1e-12);
    }

    [Fact]
    public void Tokens_are_valued_at_the_market_price_while_the_venue_is_down()
    {
        var (attack, harness) = Run(Buyer with { Purchase = new() { BuyImpact = new(0.01) } });
        harness.Set(attack.IsPending, 1);
        Fill(attack, harness, 400);
        var before = Value(attack.Profit);
        var purchase = attack.TokenPurchase;
        harness.Set(purchase.Trader.Sales.IsUp, 0).Set(purchase.MarketPrice, Price / 2).Step();
        Assert.Equal(-Votes * Price / 2, Value(attack.Profit) - before, tolerance: 1e-3 * Votes * Price);
    }

    [Fact]
    public void An_attacker_who_cannot_afford_the_margin_takes_the_largest_affordable_one()
    {
        var budget = 1.04 * Votes * Price * 0.06;
        var (attack, _) = Run(Buyer with { Source = VoteSource.Bribed, Margin = new(0.1), Budget = new(budget) });
        Assert.InRange(Value(attack.AttackVotes) / Votes, 1.0399, 1.04);
        Assert.InRange(Value(attack.Capital), 0.999 * budget, budget);
    }

    /// <summary>The bribes cost 1.83M USD, and the expected gain is 1.2M USD.</summary>
    [Theory]
    [InlineData(0.6e6, true, 0)]
    [InlineData(0.7e6, true, 1)]
    [InlineData(0, false, 1)]
    public void The_attacker_accepts_an_expected_loss_up_to_the_maximum(double maxLoss, bool isRational, double starts)
    {
        var attacker = new AttackerParameters { MaxLoss = new(maxLoss), Rational = isRational };
        var (attack, _) = Run(Buyer with { Source = VoteSource.Bribed, Attacker = attacker }, passProbability: 0.05);
        Assert.Equal(starts, Value(attack.Attempted));
    }

    [Fact]
    public void The_fee_of_a_flash_loan_reduces_the_profit()
    {
        var (attack, _) = Run(Buyer with { Source = VoteSource.Borrowed }, atOnce: 1);
        Assert.Equal(-0.0005 * Votes * Price, Value(attack.Profit), 1e-6);
    }

    [Fact]
    public void The_price_rise_from_the_attackers_own_purchase_is_not_a_profit()
    {
        var (attack, harness) = Run(Attacker, set: SetUpMarket);
        var purchase = attack.TokenPurchase;
        purchase.Trader.Inventory.Span.Fill(200_000);
        harness.Set(purchase.MarketPrice, 50).Step();
        var before = Value(attack.Profit);
        harness.Set(purchase.Trader.Sales.Spot, 50 * Math.Exp(Value(purchase.Shift))).Step();
        Assert.Equal(before, Value(attack.Profit), 1e-3);
    }

    /// <summary>Sets up 400,000 votes at 50 USD, a pool of 1M tokens and a daily volatility of 5 %.</summary>
    private static void SetUpMarket(VoteBuying attack, Harness harness)
    {
        var trader = attack.TokenPurchase.Trader;
        harness.Set(attack.VotesNeeded, 400_000).Set(attack.Prize, 60e6);
        harness.Set(attack.TokenPurchase.MarketVolatility, 0.05 * Math.Sqrt(365));
        harness.Set(trader.Sales.Spot, 50).Set(trader.Sales.Fee, 0.003);
        harness.Set(trader.Purchases.Reserve, 50e6).Set(trader.Purchases.AveragePrice, 50);
    }

    private static double Value(Lane lane) => lane.Span[0];

    /// <summary>Advances the given number of ticks, with the venue filling all orders at its spot price.</summary>
    private static void Fill(VoteBuying attack, Harness harness, int ticks)
    {
        var trader = attack.TokenPurchase.Trader;
        for (var tick = 0; tick < ticks; tick++)
        {
            harness.Set(trader.Purchases.Fill, 1).Set(trader.Sales.Fill, 1).Step();
        }
    }

    private static (VoteBuying Attack, Harness Harness) Run(
        VoteBuying.Parameters p, double passProbability = 1, double atOnce = 0, Action<VoteBuying, Harness>? set = null)
    {
        var attack = new VoteBuying(p);
        var harness = new Harness(attack, seconds: 3600);
        var trader = attack.TokenPurchase.Trader;
        foreach (var (lane, value) in new (Lane, double)[]
        {
            (attack.VotesNeeded, Votes), (attack.PassProbability, passProbability), (attack.CountsAtOnce, atOnce),
            (attack.Prize, Treasury), (trader.Sales.Spot, Price), (trader.Sales.IsUp, 1),
            (trader.Sales.Reserve, 1e6), (trader.Purchases.Reserve, 1e6 * Price),
            (trader.Sales.Latency, 1), (trader.Purchases.AveragePrice, Price),
            (trader.Sales.AveragePrice, Price),
        })
        {
            harness.Set(lane, value);
        }

        set?.Invoke(attack, harness);
        return (attack, harness.Start().Step());
    }
}

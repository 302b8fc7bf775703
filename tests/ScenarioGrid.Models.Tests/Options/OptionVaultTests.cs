using ScenarioGrid.Models.Formulas.Options;
using ScenarioGrid.Models.Options;

namespace ScenarioGrid.Models.Tests.Options;

public class OptionVaultTests
{
    private const double Day = 86_400;

    /// <summary>
    /// Ribbon's auction of 29,790.664 ether puts with a strike of 2,600 and about a week to expiry. Bidders failed to
    /// take part, and it raised 196,882 USD against a market value of 560,052 (gov.ribbon.finance, RGP-10; a forward of
    /// 2,900 is assumed).
    /// </summary>
    private static readonly OptionVault.Parameters Ribbon = new()
    {
        Sells = OptionVault.Side.Puts, Tenor = new(6.87 * Day), RollTime = new(0),
        StrikeDistance = new(2 * Math.Log(2900 / 2600.0) / Math.Sqrt(6.87 / 30)), Capital = new(29_790.664 * 2900),
        Leverage = new(1), Spread = new(0), FailedAuctionShare = new(1),
        FailedAuctionPriceRatio = new(196_882 / 560_052.0),
    };

    [Fact]
    public void A_failed_auction_loses_two_thirds_of_the_premium()
    {
        var (vault, harness) = Run(Ribbon, price: 2900, volatility: 0.725, seconds: 6.87 * Day);
        Assert.Equal(560_052, Value(vault.Premium) + Value(vault.AuctionDiscountLoss), 0.01 * 560_052);

        Assert.Equal(363_170, Value(vault.AuctionDiscountLoss), 0.01 * 363_170);
        harness.Step(2);
        Assert.Equal(363_170 / 560_052.0, DiscountShare(vault), 1e-3);
        Assert.Equal(0.546, ImpliedVolatilityAt(vault, 0.3515), 1e-3);
    }

    /// <summary>
    /// A reserve price of 80 % limits the discount to 20 %. If the bid is lower, nothing is sold until the next roll.
    /// </summary>
    [Fact]
    public void A_reserve_price_prevents_a_sale_in_a_failed_auction()
    {
        var p = Ribbon with { ReservePrice = new(0.8) };
        var (vault, harness) = Run(p, price: 2900, volatility: 0.725, seconds: 6.87 * Day);
        harness.Step(2);
        Assert.Equal((1, 0, 0), (Value(vault.Unsold), Value(vault.Size), Value(vault.AuctionDiscountLoss)));
    }

    /// <summary>At a constant price, the vault has earned the whole premium by expiry.</summary>
    [Fact]
    public void The_vault_earns_the_premium_through_time_decay()
    {
        var p = new OptionVault.Parameters
        {
            Tenor = new(14 * Day), RollTime = new(0), Spread = new(0), FailedAuctionShare = new(0),
            StrikeDistance = new(0.3),
        };
        var (vault, harness) = Run(p, price: 2000, volatility: 0.8, seconds: 3600);
        var premium = Value(vault.Premium);
        Assert.Equal(p.Capital, Value(vault.Performance.NetAssetValue), 1e-3);
        var decay = 0.0;
        for (var hour = 0; hour < 14 * 24; hour++)
        {
            harness.Step();
            decay += hour < 13 * 24 ? Value(vault.Decay) : 0;
        }

        // The last day is excluded because instantaneous theta no longer approximates the hourly decay.
        Assert.Equal(p.Capital + premium, Value(vault.Performance.NetAssetValue), 1e-3);
        Assert.InRange(decay, 0.8 * premium, premium);
    }

    [Fact]
    public void Gamma_above_the_limit_is_bought_back()
    {
        var p = new OptionVault.Parameters { StrikeDistance = new(0), RollTime = new(0), Leverage = new(2) };
        var unlimited = Run(p, price: 2000, volatility: 0.8, seconds: 3600);
        var limited = Run(p with { GammaLimit = new(12) }, price: 2000, volatility: 0.8, seconds: 3600);
        unlimited.Harness.Step(13 * 24);
        limited.Harness.Step(13 * 24);
        Assert.True(Value(unlimited.Vault.Gamma) > 20, $"{Value(unlimited.Vault.Gamma)}");
        Assert.Equal(12, Value(limited.Vault.Gamma), 0.2);
        Assert.True(Value(limited.Vault.Size) < 0.6 * Value(unlimited.Vault.Size));
    }

    [Fact]
    public void A_highly_leveraged_vault_is_ruined_by_a_jump()
    {
        var (vault, harness) = Run(new() { Leverage = new(5) }, price: 2000, volatility: 0.8, seconds: 3600);
        harness.Set(vault.OraclePrice, 1500).Step();
        Assert.Equal((1, 0), (Value(vault.IsRuined), Value(vault.Size)));
        Assert.True(Value(vault.Performance.Lost) > 0.5);
        harness.Step(30 * 24);
        Assert.Equal(0, Value(vault.Size));
    }

    /// <summary>While the chain is down, options still settle but no auction takes place.</summary>
    [Fact]
    public void Nothing_is_sold_on_a_chain_that_is_down()
    {
        var p = new OptionVault.Parameters { Tenor = new(Day), RollTime = new(0) };
        var (vault, harness) = Run(p, price: 2000, volatility: 0.8, seconds: 3600);
        harness.Step().Set(vault.ChainIsUp, 0).Step(30);
        Assert.Equal((0, 0), (Value(vault.Size), Value(vault.Premium)));
        harness.Set(vault.ChainIsUp, 1).Step(20);
        Assert.True(Value(vault.Size) > 0);
    }

    private static double DiscountShare(OptionVault vault) =>
        Value(vault.AuctionDiscountLoss) / (Value(vault.AuctionDiscountLoss) + Value(vault.Premium));

    /// <summary>
    /// Returns the volatility at which the put is worth a given share of its value at the vault's volatility.
    /// </summary>
    private static double ImpliedVolatilityAt(OptionVault vault, double share)
    {
        var strike = vault.Book.Strike.Span[0];
        var sqrtYears = Math.Sqrt(6.87 / 365);
        double PutValue(double volatility) =>
            Black76.Price(2900, strike, Math.Log(2900 / strike), volatility * sqrtYears, -1, out _)[0];
        var low = 0.1;
        var high = 0.725;
        while (high - low > 1e-9)
        {
            var middle = (low + high) / 2;
            (low, high) = PutValue(middle) < share * PutValue(0.725) ? (middle, high) : (low, middle);
        }

        return low;
    }

    private static double Value(Lane lane) => lane.Span[0];

    private static (OptionVault Vault, Harness Harness) Run(
        OptionVault.Parameters p, double price, double volatility, double seconds)
    {
        var vault = new OptionVault(p);
        var smile = vault.Book.Smile;
        var variance = volatility * volatility;
        var harness = new Harness(vault, seconds: seconds).Set(vault.OraclePrice, price)
            .Set(smile.CurrentVariance, variance).Set(smile.LongRunVariance, variance)
            .Set(smile.ReversionSpeed, 1).Set(smile.Fading, 365).Set(smile.Curvature, 0).Set(smile.Decay, 0.1);
        return (vault, harness.Start());
    }
}

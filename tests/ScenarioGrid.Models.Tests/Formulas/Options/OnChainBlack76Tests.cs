using System.Numerics;
using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Tests.Formulas.Options;

public class OnChainBlack76Tests
{
    private static readonly BigInteger Unit = OnChainMath.Unit;

    // Computed by the bytecode of lyra-utils. The exact price is 82.805080668634503469.
    [Fact]
    public void An_at_the_money_price_matches_the_contract()
    {
        var (call, put, delta) = OnChainBlack76.Price(
            OnChainLibrary.LyraUtils, 604_800, Unit, Unit, 1500 * Unit, 1500 * Unit);

        Assert.Equal(BigInteger.Parse("82805080668634486500"), call);
        Assert.Equal(call, put);
        Assert.Equal(527601693556211494, delta);
    }

    // From the same source, to 1e-12: 30 days, a discount factor of 0.99918, a volatility of 25 %, a forward of 1000
    // and a strike of 1200.
    [Fact]
    public void An_out_of_the_money_price_matches_the_contract()
    {
        var (call, put, _) = OnChainBlack76.Price(OnChainLibrary.LyraUtils, 2_592_000, 999178419873700600, Unit / 4,
            1000 * Unit, 1200 * Unit);

        Assert.Equal(0.137082128426579297, (double)call * 1e-18, 1e-12);
        Assert.Equal(199.972766103166719631, (double)put * 1e-18, 1e-12);
    }

    [Fact]
    public void Prices_satisfy_put_call_parity() =>
        Gen.Select(Gen.Int[500, 4000], Gen.Int[3600, 31_536_000], Gen.Int[10, 200]).Sample((strike, seconds, percent) =>
        {
            foreach (var library in Enum.GetValues<OnChainLibrary>())
            {
                var (call, put, _) = OnChainBlack76.Price(
                    library, seconds, Unit, percent * Unit / 100, 2000 * Unit, strike * Unit);
                Assert.Equal(2000 - strike, (double)(call - put) * 1e-18, 1e-3);
            }
        });

    // The errors were measured on the bytecode for a forward of 2000. At one year and a volatility of 200 %, Premia v2
    // is off by 0.571 USD and lyra-utils by 1.7e-13.
    [Fact]
    public void The_approximate_normal_distribution_causes_an_error_of_about_half_a_dollar()
    {
        Assert.Equal(0, OnChainBlack76.MaxError(OnChainLibrary.LyraUtils));
        Assert.Equal(0.571, 2000 * OnChainBlack76.MaxError(OnChainLibrary.Premia), 0.02);
    }

    [Fact]
    public void An_extreme_volatility_makes_a_call_worth_the_forward()
    {
        var (call, put, _) = OnChainBlack76.Price(
            OnChainLibrary.LyraUtils, 31_536_000, Unit, 30 * Unit, 2000 * Unit, 1000 * Unit);

        Assert.Equal((2000 * Unit, 1000 * Unit), (call, put));
    }
}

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
        var (call, put, delta) = OnChainBlack76.Price(604_800, Unit, Unit, 1500 * Unit, 1500 * Unit);

        Assert.Equal(BigInteger.Parse("82805080668634486500"), call);
        Assert.Equal(call, put);
        Assert.Equal(527601693556211494, delta);
    }

    // From the same source, to 1e-12: 30 days, a discount factor of 0.99918, a volatility of 25 %, a forward of 1000
    // and a strike of 1200.
    [Fact]
    public void An_out_of_the_money_price_matches_the_contract()
    {
        var (call, put, _) = OnChainBlack76.Price(2_592_000, 999178419873700600, Unit / 4, 1000 * Unit, 1200 * Unit);

        Assert.Equal(0.137082128426579297, (double)call * 1e-18, 1e-12);
        Assert.Equal(199.972766103166719631, (double)put * 1e-18, 1e-12);
    }

    [Fact]
    public void Prices_satisfy_put_call_parity() =>
        Gen.Select(Gen.Int[500, 4000], Gen.Int[3600, 31_536_000], Gen.Int[10, 200]).Sample((strike, seconds, percent) =>
        {
            var (call, put, _) = OnChainBlack76.Price(seconds, Unit, percent * Unit / 100, 2000 * Unit, strike * Unit);
            Assert.Equal(2000 - strike, (double)(call - put) * 1e-18, 1e-3);
        });

    // On the bytecode, a price of 2000 is off by 1.7e-13 at one year and a volatility of 200 %.
    [Fact]
    public void The_largest_error_is_that_of_rounding() => Assert.InRange(OnChainBlack76.MaxError, 1e-17, 1e-14);

    [Fact]
    public void An_extreme_volatility_makes_a_call_worth_the_forward()
    {
        var (call, put, _) = OnChainBlack76.Price(31_536_000, Unit, 30 * Unit, 2000 * Unit, 1000 * Unit);

        Assert.Equal((2000 * Unit, 1000 * Unit), (call, put));
    }
}

using System.Numerics;
using ScenarioGrid.Models.Formulas.Options;

namespace ScenarioGrid.Models.Tests.Formulas.Options;

public class OnChainBlack76Tests
{
    private static readonly BigInteger Unit = OnChainMath.Unit;

    // Computed by the bytecode of lyra-utils; exact is 82.805080668634503469.
    [Fact]
    public void An_option_at_the_money_costs_what_the_contract_says()
    {
        var (call, put, delta) = OnChainBlack76.Price(
            OnChainLibrary.LyraUtils, 604_800, Unit, Unit, 1500 * Unit, 1500 * Unit);

        Assert.Equal(BigInteger.Parse("82805080668634486500"), call);
        Assert.Equal(call, put);
        Assert.Equal(527601693556211494, delta);
    }

    // The same source, to 1e-12: 30 days, a discount of 0.99918, 25 %, 1000 against 1200.
    [Fact]
    public void An_option_far_from_the_money_costs_what_the_contract_says()
    {
        var (call, put, _) = OnChainBlack76.Price(OnChainLibrary.LyraUtils, 2_592_000, 999178419873700600, Unit / 4,
            1000 * Unit, 1200 * Unit);

        Assert.Equal(0.137082128426579297, (double)call * 1e-18, 1e-12);
        Assert.Equal(199.972766103166719631, (double)put * 1e-18, 1e-12);
    }

    [Fact]
    public void Calls_less_puts_are_the_forward_less_the_strike() =>
        Gen.Select(Gen.Int[500, 4000], Gen.Int[3600, 31_536_000], Gen.Int[10, 200]).Sample((strike, seconds, percent) =>
        {
            foreach (var library in Enum.GetValues<OnChainLibrary>())
            {
                var (call, put, _) = OnChainBlack76.Price(
                    library, seconds, Unit, percent * Unit / 100, 2000 * Unit, strike * Unit);
                Assert.Equal(2000 - strike, (double)(call - put) * 1e-18, 1e-3);
            }
        });

    // Measured on the bytecode, for a forward of 2000: 0.571 USD at a year and 200 % for Premia v2, 1.7e-13 for
    // lyra-utils.
    [Fact]
    public void An_approximate_distribution_costs_half_a_dollar_a_token()
    {
        Assert.Equal(0, OnChainBlack76.WorstError(OnChainLibrary.LyraUtils));
        Assert.Equal(0.571, 2000 * OnChainBlack76.WorstError(OnChainLibrary.Premia), 0.02);
    }

    [Fact]
    public void A_volatility_beyond_all_bounds_makes_a_call_worth_the_forward()
    {
        var (call, put, _) = OnChainBlack76.Price(
            OnChainLibrary.LyraUtils, 31_536_000, Unit, 30 * Unit, 2000 * Unit, 1000 * Unit);

        Assert.Equal((2000 * Unit, 1000 * Unit), (call, put));
    }
}

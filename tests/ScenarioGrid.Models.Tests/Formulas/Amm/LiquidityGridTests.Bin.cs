using ScenarioGrid.Models.Formulas.Amm;

namespace ScenarioGrid.Models.Tests.Formulas.Amm;

/// <content>Tests of a single bin and of a position with a single range. A tick here is Uniswap's price step of 0.01 %,
/// and a root is the square root of a price. The reference cases are in
/// src/ScenarioGrid.Models/References/amm.txt.</content>
public partial class LiquidityGridTests
{
    private const double TwoTo96 = 79228162514264337593543950336.0;

    [Fact]
    public void Roots_after_a_swap_equal_the_published_vectors() => ReferenceCases.Check("A7",
        LiquidityGrid.AfterQuote(1, 1, 0.1)[0] * TwoTo96, LiquidityGrid.AfterBase(1, 1, 0.1)[0] * TwoTo96);

    [Fact]
    public void A_step_to_a_price_equals_the_published_vector()
    {
        const double Fee = 600e-6;
        var root = Math.Sqrt(1.01);
        var paid = LiquidityGrid.QuoteBetween(1, root, 2)[0];
        ReferenceCases.Check("A8", paid, paid * Fee / (1 - Fee), LiquidityGrid.BaseBetween(1, root, 2)[0]);
    }

    [Fact]
    public void Roots_at_ticks_equal_the_published_vectors() => ReferenceCases.Check("A9",
        [.. new[] { 50, 250, 1000, 5000, 50_000, -50_000 }.Select(t => LiquidityPosition.SqrtPriceAt(t) * TwoTo96)]);

    [Fact]
    public void Ticks_at_roots_equal_the_published_vectors() => ReferenceCases.Check("A10",
        [.. new[] { 2, 8, 64, 1e6 }.Select(price => (double)LiquidityPosition.TickAt(Math.Sqrt(price)))]);

    [Fact]
    public void A_tick_holds_the_prices_from_its_own_to_the_next() =>
        Gen.Select(Gen.Int[LiquidityPosition.MinTick, LiquidityPosition.MaxTick - 1], Gen.Double[0, 0.999])
            .Sample((tick, part) =>
            {
                var root = LiquidityPosition.SqrtPriceAt(tick);
                Assert.Equal(tick, LiquidityPosition.TickAt(root));
                var within = root + part * (LiquidityPosition.SqrtPriceAt(tick + 1) - root);
                Assert.Equal(tick, LiquidityPosition.TickAt(within));
                Assert.Equal(Math.Pow(1.0001, 0.5 * tick), root, 1e-9 * root);
            });

    [Fact]
    public void Loss_and_efficiency_of_a_range_equal_the_closed_form()
    {
        var root = Math.Sqrt(2000);
        var low = Math.Sqrt(1800);
        var high = Math.Sqrt(2200);
        ReferenceCases.Check("A36", LiquidityPosition.LossRate(0.8, root, low, high),
            LiquidityPosition.Efficiency(root, low, high));
        Assert.Equal(0, LiquidityPosition.LossRate(0.8, 2 * high, low, high));
    }

    [Fact]
    public void The_value_of_a_range_matches_its_tokens_and_never_exceeds_the_full_range_value() =>
        Gen.Select(Gen.Double[0.1, 10], Gen.Double[0.1, 1], Gen.Double[1.01, 10]).Sample((root, low, factor) =>
        {
            var high = low * factor;
            var value = LiquidityPosition.Value(root, low, high, 3);
            if (root > low && root < high)
            {
                Assert.Equal(3 * (2 * root - root * root / high - low), value, 1e-12 * (root + root * root / high));
            }

            Assert.InRange(value, 0, 6 * root);
        });

    [Fact]
    public void A_swap_and_its_reverse_restore_the_price() =>
        Gen.Select(Gen.Double[0.1, 10], Gen.Double[1, 1e6], Gen.Double[1e-6, 5]).Sample((root, depth, share) =>
        {
            var paid = share * depth / root;
            var after = LiquidityGrid.AfterBase(root, depth, paid)[0];
            Assert.Equal(paid, LiquidityGrid.BaseBetween(after, root, depth)[0], 1e-9 * paid);
            var quote = LiquidityGrid.QuoteBetween(after, root, depth)[0];
            Assert.Equal(root, LiquidityGrid.AfterQuote(after, depth, quote)[0], 1e-12 * root);
        });
}

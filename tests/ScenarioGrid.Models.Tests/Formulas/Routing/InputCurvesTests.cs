using ScenarioGrid.Models.Formulas.Amm;
using ScenarioGrid.Models.Formulas.Routing;

namespace ScenarioGrid.Models.Tests.Formulas.Routing;

public class InputCurvesTests
{
    [Fact]
    public void The_curve_of_a_pool_matches_the_constant_product_formulas() =>
        Gen.Select(Gen.Double[1, 1e6], Gen.Double[1, 1e6], Gen.Double[0.9, 1], Gen.Double[0.01, 10]).Sample(
            (reserveIn, reserveOut, gamma, share) =>
            {
                var amount = share * reserveIn;
                var curves = new InputCurves(1, new Vec[InputCurves.ScratchPerVenue]);
                curves.SetPool(0, reserveIn, reserveOut, gamma, new Vec(1.0) > Vec.Zero);
                var w = (reserveIn + gamma * amount) / Math.Sqrt(gamma * reserveIn * reserveOut);
                Assert.Equal(amount, curves.InputUntil(0, w)[0], 1e-9 * reserveIn);
                var paid = ConstantProduct.AmountOut(amount, reserveIn, reserveOut, gamma)[0];
                Assert.Equal(paid, curves.AmountOut(0, amount)[0], 1e-9 * reserveOut);
            });
}

using ScenarioGrid.Kernel.Numerics;

namespace ScenarioGrid.Tests.Kernel.Numerics;

public class TrigonometryTests
{
    [Fact]
    public void Sine_and_cosine_lie_on_the_unit_circle() => Gen.Double[-1e9, 1e9].Sample(x =>
    {
        var s = Trigonometry.Sin(x);
        var c = Trigonometry.Cos(x);
        Assert.Equal(1, s * s + c * c, 5e-16);
    }, iter: 10_000);
}

using ScenarioGrid.Models.Parts.Trading;

namespace ScenarioGrid.Models.Tests.Parts.Trading;

public class GasCostTests
{
    private readonly Payer _payer = new();

    [Fact]
    public void A_swap_at_20_gwei_and_3000_dollars_costs_7_dollars_and_20_cents()
    {
        new Harness(_payer).Set(_payer.GasCost.GasPrice, 20).Set(_payer.GasCost.NativePrice, 3000);
        Assert.Equal(7.2, _payer.GasCost.Compute(0, 120_000)[0], 1e-12);
    }

    [Fact]
    public void Gas_is_free_without_a_chain()
    {
        Assert.Equal((0, 0), (_payer.GasCost.GasPrice.Fallback, _payer.GasCost.NativePrice.Fallback));
        _ = new Harness(_payer);
        Assert.Equal(0, _payer.GasCost.Compute(0, 120_000)[0]);
    }

    private sealed class Payer : Component
    {
        public GasCost GasCost { get; } = new();
    }
}

using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class CryptanalysisTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockLaws.Check("cryptanalysis");

    [Fact]
    public void Security_bits_are_lost_until_the_proof_system_is_replaced()
    {
        var shock = new Cryptanalysis(new() { Bits = new(40), For = new(100) });
        Assert.Equal((40, 20, 0), (shock.At(99, 1), shock.At(0, 0.5), shock.At(100, 1)));
    }
}

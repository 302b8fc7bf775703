using ScenarioGrid.Models.Shocks;

namespace ScenarioGrid.Models.Tests.Shocks;

public class CryptanalysisTests
{
    [Fact]
    public void The_shock_satisfies_the_common_invariants() => ShockInvariants.Check("cryptanalysis");

    [Fact]
    public void Security_bits_are_lost_until_the_proof_system_is_replaced()
    {
        var shock = new Cryptanalysis(new() { Bits = new(40), For = new(100) });
        Assert.Equal((40, 20, 0), (shock.ValueAt(99, 1), shock.ValueAt(0, 0.5), shock.ValueAt(100, 1)));
    }
}

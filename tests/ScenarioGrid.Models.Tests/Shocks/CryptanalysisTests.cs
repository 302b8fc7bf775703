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
        Assert.Equal(40, shock.ValueAt(seconds: 99, severity: 1));
        Assert.Equal(20, shock.ValueAt(seconds: 0, severity: 0.5));
        Assert.Equal(0, shock.ValueAt(seconds: 100, severity: 1));
    }
}

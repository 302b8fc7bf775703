using ScenarioGrid.Models.Formulas.Security;

namespace ScenarioGrid.Models.Tests.Formulas.Security;

/// <summary>The expected gas costs are those of EIP-1108, EIP-2537 and EIP-7623.</summary>
public class ProofSystemsTests
{
    [Theory]
    [InlineData(1, 187_150)]
    [InlineData(2, 193_300)]
    [InlineData(5, 211_750)]
    [InlineData(10, 242_500)]
    public void Groth16_costs_four_pairings_and_its_inputs(int inputs, double gas) =>
        Assert.Equal(gas, ProofScheme.Groth16Gas(inputs));

    [Theory]
    [InlineData(2, 102_900)]
    [InlineData(3, 135_500)]
    [InlineData(10, 363_700)]
    public void BLS12_381_pairings_cost_the_gas_of_EIP_2537(int pairings, double gas) =>
        Assert.Equal(gas, ProofScheme.BlsPairingGas(pairings));

    [Theory]
    [InlineData(0, 260, 187_150, 212_310)]
    [InlineData(1000, 9000, 50_000, 391_000)]
    [InlineData(100, 2000, 30_000, 102_000)]
    public void Transactions_with_much_calldata_pay_the_floor_of_EIP_7623(
        double zero, double nonZero, double execution, double gas) =>
        Assert.Equal(gas, ProofScheme.PostingGas(zero, nonZero, execution));

    [Theory]
    [InlineData(ProofSystem.GrothBls, ProofSystem.Groth)]
    [InlineData(ProofSystem.Groth, ProofSystem.Stark)]
    public void More_security_bits_raise_the_cost_of_a_forgery(ProofSystem stronger, ProofSystem weaker) =>
        Assert.True(ProofScheme.From(stronger).ForgeryUsd(0)[0] > 10 * ProofScheme.From(weaker).ForgeryUsd(0)[0]);
}

using ScenarioGrid.Import.Chains;
using ScenarioGrid.Import.Governance;
using ScenarioGrid.Import.Rpc;
using ScenarioGrid.Import.Tests.Nodes;
using static ScenarioGrid.Import.Tests.Nodes.FakeNode;

namespace ScenarioGrid.Import.Tests.Contracts;

public sealed class SafeImportTests : IDisposable
{
    private const string ModulePage = "getModulesPaginated(address,uint256)";

    private static readonly Address Safe = At(1);
    private static readonly Address Module = At(2);

    private readonly FakeNode _node = new();
    private readonly SafeImporter _importer = new(Safe) { Value = 5e6 };

    public void Dispose() => _node.Dispose();

    [Theory]
    [InlineData(1, 1, 1)]
    [InlineData(5, 3, 5e6)]
    [InlineData(64, 41, 1e12)]
    public async Task The_starter_campaign_has_the_owners_and_the_threshold(int owners, int threshold, double value)
    {
        var result = await Define(owners, threshold).ImportAsync(new SafeImporter(Safe) { Value = value });

        Assert.Equal($"{owners}", result.GetParameter("safe", "signers").Value);
        Assert.Equal($"{threshold}", result.GetParameter("safe", "threshold").Value);
        Assert.Empty(result.Warnings);
        Assert.NotNull(result.LoadCampaign().Current);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_module_is_named_in_a_warning_and_qualifies_the_campaign(bool hasPages)
    {
        Define(5, 3).Define(Safe, ModulePage, _ => hasPages ? Words(64, 1, 1, Module) : null)
            .Define(Safe, "getModules()", _ => hasPages ? List() : List(Module));
        var result = await _node.ImportAsync(_importer);
        var campaign = result.LoadCampaign();

        Assert.Contains($"{Module}", Assert.Single(result.Warnings), StringComparison.Ordinal);
        Assert.Contains("modules", campaign.Name, StringComparison.Ordinal);
        Assert.Contains("modules", campaign.Description, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_module_guard_of_Safe_1_5_is_reported()
    {
        // MODULE_GUARD_STORAGE_SLOT in ModuleManager.sol.
        var slot = Hex.ParseNumber("0xb104e0b93118902c651344349b610029d694cfdec91c589c91ebafbcd0289947", 64)!.Value;
        Define(5, 3).Storage[(Safe, slot)] = At(9);

        var result = await _node.ImportOverHttpAsync(_importer);

        Assert.Equal($"{At(9)}", result.GetFact("moduleGuard").Value);
        Assert.Contains($"{At(9)}", Assert.Single(result.Warnings), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Modules_that_cannot_be_listed_completely_fail_the_import()
    {
        await Define(5, 3).Define(Safe, ModulePage, _ => null).FailAsync(_importer, ImportFailure.InvalidData);
        _node.Define(Safe, ModulePage, 64, Module, 1, Module);
        await _node.FailAsync(_importer, ImportFailure.InvalidData);
    }

    [Theory]
    [InlineData(0, 1, ImportFailure.InvalidData)]
    [InlineData(3, 0, ImportFailure.InvalidData)]
    [InlineData(3, 4, ImportFailure.InvalidData)]
    [InlineData(65, 4, ImportFailure.InvalidInput)]
    public async Task An_impossible_or_oversized_Safe_is_rejected(int owners, int threshold, ImportFailure failure) =>
        await Define(owners, threshold).FailAsync(_importer, failure);

    [Fact]
    public async Task Repeated_owners_and_overstated_lengths_are_rejected()
    {
        Define(3, 2).Define(Safe, "getOwners()", _ => List(At(5), At(5)));
        await _node.FailAsync(_importer, ImportFailure.InvalidData);
        await _node.Define(Safe, "getOwners()", 32, 50, At(5)).FailAsync(_importer, ImportFailure.InvalidData);
    }

    [Fact]
    public async Task A_token_is_not_a_Safe() =>
        await _node.DefineToken(Safe, "SAFE", 18).FailAsync(_importer, ImportFailure.InvalidInput);

    private FakeNode Define(int owners, int threshold) => _node
        .Define(Safe, "getOwners()", _ => List([.. Enumerable.Range(100, owners).Select(At)]))
        .Define(Safe, "getThreshold()", threshold)
        .Define(Safe, "VERSION()", _ => Text("1.3.0"))
        .Define(Safe, ModulePage, 64, 1, 0);
}

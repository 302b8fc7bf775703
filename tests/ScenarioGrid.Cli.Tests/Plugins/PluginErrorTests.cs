using System.Reflection;
using System.Reflection.Emit;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Cli.Tests.Plugins;

/// <summary>A plug-in that cannot be used stops every command with one line that names the file and the cause.
/// </summary>
[Collection(SmallRun.Collection)]
public sealed class PluginErrorTests : IDisposable
{
    private const string Dependency = $"{PluginCopy.Name}.Formulas";

    private readonly PluginCopy _plugin = new();

    public void Dispose() => _plugin.Dispose();

    [Fact]
    public Task A_missing_file_is_rejected() => AssertRejectedAsync(_plugin["other.dll"], "does not exist");

    [Fact]
    public Task A_folder_is_rejected() => AssertRejectedAsync(_plugin[""], "is a folder");

    [Fact]
    public Task A_file_that_is_not_an_assembly_is_rejected() =>
        AssertRejectedAsync(PluginCopy.Campaign, "not a .NET assembly");

    [Fact]
    public Task An_assembly_without_components_is_rejected() =>
        AssertRejectedAsync(_plugin[$"{Dependency}.dll"], "no components");

    [Fact]
    public Task The_built_in_models_are_rejected() =>
        AssertRejectedAsync(_plugin["ScenarioGrid.Models.dll"], "part of ScenarioGrid");

    [Fact]
    public Task A_kind_with_the_name_of_a_built_in_kind_is_rejected() =>
        AssertRejectedAsync(EmitClass("twap-oracle"), "Acme.Vault", "TwapOracle", "'twap-oracle'");

    [Fact]
    public Task A_kind_name_that_a_campaign_cannot_use_is_rejected() =>
        AssertRejectedAsync(EmitClass("My.Vault"), "Acme.Vault", "'My.Vault'");

    [Fact]
    public Task A_component_without_its_attribute_is_rejected() =>
        AssertRejectedAsync(EmitClass(kind: null), "Acme.Vault", "[Component]");

    [Fact]
    public Task A_component_that_is_not_public_is_rejected() =>
        AssertRejectedAsync(EmitClass("vault", TypeAttributes.NotPublic), "Acme.Vault", "not public");

    [Fact]
    public Task A_kind_with_the_wrong_base_class_is_rejected() =>
        AssertRejectedAsync(EmitClass("vault", baseType: typeof(object)), "Acme.Vault", "must be a Component");

    [Fact]
    public Task A_component_whose_constructor_throws_is_rejected() =>
        AssertRejectedAsync(EmitClass("vault", constructorThrows: true), "Acme.Vault", nameof(NotSupportedException));

    [Theory]
    [InlineData(99, 0)]
    [InlineData(0, 0)]
    public Task A_plug_in_for_another_kernel_version_is_rejected(ushort major, ushort minor) =>
        AssertRejectedAsync(_plugin.RequireKernel(major, minor).Dll, $"ScenarioGrid.Kernel {major}.{minor}");

    [Fact]
    public Task A_plug_in_that_calls_a_missing_kernel_member_is_rejected() =>
        AssertRejectedAsync(_plugin.Rename("get_Years", "get_Weeks").Dll, "get_Weeks", "Rebuild");

    [Fact]
    public Task A_missing_dependency_is_found_before_it_is_called()
    {
        File.Delete(_plugin[$"{Dependency}.dll"]);
        return AssertRejectedAsync(_plugin.Dll, $"dependency {Dependency}");
    }

    [Fact]
    public async Task Two_builds_of_one_plug_in_are_rejected()
    {
        var ended = await ConsoleRun.RunAsync(
            "version", "--plugin", PluginCopy.Original, "--plugin", _plugin.Touch().Dll);

        Assert.Contains("another build", Assert.Single(ended.Expect(ExitCode.Usage).ErrorLines));
    }

    [Fact]
    public async Task A_silo_rejects_a_missing_plug_in_before_it_connects()
    {
        var missing = _plugin["other.dll"];

        var ended = await ConsoleRun.RunAsync("silo", "--plugin", missing, "--plugin", _plugin.Dll);

        Assert.NotEqual(ExitCode.Ok, ended.Exit);
        Assert.Contains($"plug-in {missing}: ", Assert.Single(ended.ErrorLines));
    }

    private static async Task AssertRejectedAsync(string path, params string[] fragments)
    {
        var ended = (await ConsoleRun.RunAsync("version", "--plugin", path)).Expect(ExitCode.Usage);

        var line = Assert.Single(ended.ErrorLines);
        Assert.StartsWith($"plug-in {path}: ", line);
        Assert.All(fragments, fragment => Assert.Contains(fragment, line));
        Assert.Empty(ended.Out);
    }

    /// <summary>Writes an assembly with the one class Acme.Vault, and returns its path.</summary>
    private string EmitClass(
        string? kind, TypeAttributes visibility = TypeAttributes.Public, Type? baseType = null,
        bool constructorThrows = false)
    {
        var assembly = new PersistedAssemblyBuilder(new AssemblyName("Acme"), typeof(object).Assembly);
        var type = assembly.DefineDynamicModule("Acme")
            .DefineType("Acme.Vault", visibility, baseType ?? typeof(Component));
        if (kind is not null)
        {
            var attribute = typeof(ComponentAttribute).GetConstructors().Single();
            type.SetCustomAttribute(new CustomAttributeBuilder(attribute, [kind, Family.Lending]));
        }

        if (constructorThrows)
        {
            var constructor = type.DefineConstructor(MethodAttributes.Public, CallingConventions.Standard, []);
            constructor.GetILGenerator().ThrowException(typeof(NotSupportedException));
        }

        type.CreateType();
        assembly.Save(_plugin["Acme.dll"]);
        return _plugin["Acme.dll"];
    }
}

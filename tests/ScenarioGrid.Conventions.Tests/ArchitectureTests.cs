using System.Reflection;
using System.Xml.Linq;
using ArchUnitNET.Fluent.Slices;
using Microsoft.AspNetCore.Components;
using ArchLoader = ArchUnitNET.Loader.ArchLoader;

namespace ScenarioGrid.Conventions.Tests;

/// <summary>The dependency rules between projects and between folders, which CONTRIBUTING.md lists.</summary>
public class ArchitectureTests
{
    /// <summary>The projects that each project may reference directly. It may also use whatever those
    /// reference.</summary>
    private static readonly Dictionary<string, string[]> AllowedReferences = new()
    {
        ["Kernel"] = [],
        ["Models"] = ["Kernel"],
        ["Engine"] = ["Kernel"],
        ["ModelChecking"] = ["Engine"],
        ["Analysis"] = ["Engine"],
        ["Testing"] = ["Analysis"],
        ["Runs"] = ["Analysis"],
        ["Reporting"] = ["Runs"],
        ["Starters"] = ["Analysis"],
        ["Import"] = ["Starters", "Runs"],
        ["Client"] = ["Runs"],
        ["Grains"] = ["Client", "Import", "Reporting"],
        ["Web"] = ["Reporting", "Starters", "Client"],
        ["Hosting"] = ["Web", "Grains", "Models"],
        ["Silo"] = ["Hosting"],
        ["Garnet"] = [],
        ["Cli"] = ["Hosting", "Import", "ModelChecking", "Garnet"],
    };

    /// <summary>The projects that have folders and are loaded into this test process.</summary>
    public static TheoryData<string> ProjectsWithFolders { get; } =
        [.. AllowedReferences.Keys.Except(["Silo", "Garnet", "Testing"])];

    [Fact]
    public void Every_project_references_only_the_layers_below_it() => Violations.AssertNone(
        from file in Repository.Files("src", ".csproj")
        let project = GetShortName(file)
        from reference in XDocument.Parse(Repository.Read(file)).Descendants("ProjectReference")
        let target = GetShortName(reference.Attribute("Include")!.Value)
        where !GetLayersBelow(project).Contains(target)
        select $"{project} references {target}");

    [Theory]
    [Trait("Length", "Long")]
    [MemberData(nameof(ProjectsWithFolders))]
    public void The_folders_of_a_project_form_no_cycle(string project)
    {
        var architecture = new ArchLoader().LoadAssembly(Load(project)).Build();
        var rule = SliceRuleDefinition.Slices().Matching($"ScenarioGrid.{project}.(**)").Should().BeFreeOfCycles();
        Violations.AssertNone(rule.Evaluate(architecture).Where(result => !result.Passed).Select(r => r.Description));
    }

    [Theory]
    [InlineData("Campaigns")]
    [InlineData("Cases")]
    [InlineData("Simulation")]
    [InlineData("Statistics")]
    [InlineData("TimeSteps")]
    public void Simulation_does_not_depend_on_the_readers_of_files(string folder) => Violations.AssertNone(
        from file in Repository.Files($"src/ScenarioGrid.Engine/{folder}", ".cs")
        from reader in new[] { "Engine.Inputs", "Engine.Loading" }
        where Repository.Read(file).Contains(reader, StringComparison.Ordinal)
        select $"{file} uses {reader}");

    [Fact]
    public void Reporting_neither_simulates_nor_assesses()
    {
        string[] entryPoints =
        [
            "RunAssessor.", "SweepDecision.", "DecisionProcess.", "StoredDecision.GetState", "StoredRun.",
            "CellRunner.", "CaseSimulator.", "ICaseRunner.", "LocalCaseRunner.", "LocalWorkers.", "ICellSource.",
            "ScenarioFactory.", "CellPaths.", "PathTrace.", "DiagnosticReruns.Run", "PathRecording.Record",
            "RankedPath.Find", "Frontier.Compute", "Frontier.Recommend", "CampaignRunner.",
        ];
        var declared = GetLayersBelow("Reporting").SelectMany(layer => Load(layer).GetExportedTypes())
            .SelectMany(type => type.GetMembers().Select(member => $"{type.Name}.{member.Name}")).ToList();
        bool Matches(string member, string entry) => member.StartsWith(entry, StringComparison.Ordinal);

        // A renamed entry point must not drop out of the rule unnoticed.
        Violations.AssertNone(entryPoints.Where(entry => !declared.Any(member => Matches(member, entry))));
        Violations.AssertNone(GetUsedMembers("Reporting").Where(member => entryPoints.Any(e => Matches(member, e))));
    }

    [Fact]
    public void Run_folders_start_no_simulation()
    {
        string[] simulators =
        [
            "LocalCaseRunner.", "CaseSimulator.", "CellRunner.", "CampaignRunner.", "DecisionProcess.",
            "SweepDecision.GatherEvidence", "DiagnosticReruns.Run", "StressMapper.",
        ];
        bool Simulates(string member) => simulators.Any(name => member.StartsWith(name, StringComparison.Ordinal));

        Violations.AssertNone(GetUsedMembers("Runs").Where(Simulates));
    }

    [Fact]
    public void The_decision_and_the_reruns_simulate_only_through_a_case_runner()
    {
        // These start a run or serve commands of their own.
        string[] hosts = ["CampaignRunner", "Calibration.", "Forecasting.", "Search.", "Tracing."];
        string[] simulators =
        [
            "CellRunner::", "DividedCell::", "LocalWorkers::", "LocalCaseRunner::", "CellSource::", "PathTrace::",
            "CaseSimulator::Run", "ScenarioBlock::Run", "CampaignRunner::", "PathRecording::Record", "RankedPath::Find",
        ];
        using var module = Mono.Cecil.ModuleDefinition.ReadModule(Load("Analysis").Location);
        var calls =
            from method in module.GetTypes().SelectMany(type => type.Methods).Where(method => method.HasBody)
            from callee in method.Body.Instructions.Select(i => i.Operand).OfType<Mono.Cecil.MethodReference>()
            select $"{method.DeclaringType.FullName} calls {callee.DeclaringType.Name}::{callee.Name}";
        var simulating = calls.Where(call => simulators.Any(s => call.Contains(s, StringComparison.Ordinal))).ToList();

        Assert.NotEmpty(simulating);
        Violations.AssertNone(simulating.Where(call =>
            !hosts.Any(host => call.StartsWith($"ScenarioGrid.Analysis.{host}", StringComparison.Ordinal))));
    }

    [Theory]
    [InlineData("Kernel")]
    [InlineData("Models")]
    public void Component_code_uses_no_third_party_library(string project) => Violations.AssertNone(
        Load(project).GetReferencedAssemblies().Select(reference => reference.Name!)
            .Where(name => name != "ScenarioGrid.Kernel" && !name.StartsWith("System.", StringComparison.Ordinal)));

    [Theory]
    [MemberData(nameof(ProjectsWithFolders))]
    public void A_public_class_is_sealed_unless_it_is_abstract_or_a_record(string project) => Violations.AssertNone(
        from type in Load(project).GetExportedTypes()
        where type is { IsClass: true, IsSealed: false, IsAbstract: false }
        where type.GetMethod("<Clone>$") is null && !IsGenerated(type)
        select type.FullName);

    /// <summary>Returns the members of other assemblies that a project uses, also in lambdas and pages.</summary>
    private static List<string> GetUsedMembers(string project)
    {
        using var module = Mono.Cecil.ModuleDefinition.ReadModule(Load(project).Location);
        return [.. module.GetMemberReferences().Select(member => $"{member.DeclaringType.Name}.{member.Name}")];
    }

    private static bool IsGenerated(Type type) =>
        type.Namespace?.StartsWith("ScenarioGrid", StringComparison.Ordinal) != true
        || type.Name == "_Imports"
        || type.IsSubclassOf(typeof(ComponentBase));

    private static Assembly Load(string project) => Assembly.Load($"ScenarioGrid.{project}");

    private static string GetShortName(string projectFile) => Path.GetFileName(projectFile).Split('.')[1];

    private static IEnumerable<string> GetLayersBelow(string project) =>
        AllowedReferences[project].SelectMany(layer => GetLayersBelow(layer).Append(layer));
}

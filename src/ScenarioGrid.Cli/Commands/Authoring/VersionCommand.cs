using System.CommandLine;
using System.Numerics;
using System.Runtime.InteropServices;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>
/// The <c>version</c> command: prints the engine version and the platform, for bug reports and benchmarks.
/// </summary>
internal static class VersionCommand
{
    public static Command Create()
    {
        var output = CommonOptions.Output("table", "json");
        var command = new Command("version", "Show the version, runtime and hardware.") { output };
        command.SetAction(parsed =>
        {
            (string Name, string Text)[] facts =
            [
                ("version", EngineVersion.Compute(parsed.GetCatalog())),
                ("runtime", RuntimeInformation.FrameworkDescription),
                ("os", RuntimeInformation.OSDescription),
                ("architecture", RuntimeInformation.ProcessArchitecture.ToString()),
                ("simdBits", FormattableString.Invariant($"{SimdBits()}")),
                ("cores", FormattableString.Invariant($"{Environment.ProcessorCount}")),
            ];
            if (parsed.GetValue(output) == "json")
            {
                JsonOutput.Print(json =>
                {
                    foreach (var (name, text) in facts)
                    {
                        json.WriteString(name, text);
                    }
                });
                return;
            }

            foreach (var (name, text) in facts)
            {
                Terminal.WriteLine($"{name,-14}{text}");
            }
        });
        return command;
    }

    private static int SimdBits() => Vector.IsHardwareAccelerated ? Vector<byte>.Count * 8 : 64;
}

using System.CommandLine;
using System.Text;
using ScenarioGrid.Analysis.Calibration;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The options that select where the <c>calibrate</c> command writes its results.</summary>
internal sealed class CalibrationOutput
{
    private readonly Option<string?> _file = new("--out")
    {
        Description = "YAML file to write, which a campaign can include, or - to print only the YAML",
        HelpName = "file",
    };

    private readonly Option<string> _format = CommonOptions.Output("table", "json");
    private readonly Option<bool> _json = new("--json") { Description = "Same as --output json" };
    private readonly Option<bool> _noColor = CommonOptions.NoColor();

    /// <summary>The command-line options.</summary>
    public IEnumerable<Option> All => [_file, _format, _json, _noColor];

    /// <summary>Throws a usage error if the options conflict, or if the output could replace an input.</summary>
    public void Check(ParseResult parsed)
    {
        var file = parsed.GetValue(_file);
        CommonOptions.Require(
            file != "-" || !IsJson(parsed), "--out - and --json both write to standard output; give --out a file");
        CommonOptions.Require(file is null or "-" || Path.GetExtension(file).ToUpperInvariant() is ".YAML" or ".YML",
            "--out must end in .yaml or .yml, so that a campaign can include the file");
        CommonOptions.Require(file is null or "-" || !IsCampaign(file),
            $"--out would replace the campaign {file}; write another file, and list it under 'include'");
    }

    /// <summary>Writes the YAML file if one was requested, and prints the results.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="yaml">The text that a campaign can include.</param>
    /// <param name="print">Prints the results for a reader.</param>
    /// <param name="document">The results for serialisation as JSON.</param>
    public void Write(ParseResult parsed, string yaml, Action<Terminal> print, object document)
    {
        var file = parsed.GetValue(_file);
        if (file == "-")
        {
            Console.Out.Write(yaml);
            return;
        }

        if (file is not null)
        {
            AtomicFile.WriteResult(file, stream => stream.Write(Encoding.UTF8.GetBytes(yaml)));
        }

        Print(parsed, terminal =>
        {
            print(terminal);
            Terminal.WriteLine();
            terminal.WriteParagraph(file is null
                ? "Add --out FILE.yaml to write a file that a campaign can include."
                : $"Wrote {file}. List it under 'include' in a campaign.");
        }, document);
    }

    /// <summary>Prints the results, either for a reader or as JSON.</summary>
    public void Print(ParseResult parsed, Action<Terminal> print, object document)
    {
        if (IsJson(parsed))
        {
            JsonOutput.PrintValue(document);
        }
        else
        {
            print(new Terminal(parsed.GetValue(_noColor)));
        }
    }

    /// <summary>Returns true if the command line requests YAML.</summary>
    public bool WritesYaml(ParseResult parsed) => parsed.GetValue(_file) is not null;

    /// <summary>Writes warnings to standard error.</summary>
    public static void WriteWarnings(IEnumerable<CalibrationWarning> warnings)
    {
        foreach (var warning in warnings)
        {
            Terminal.WriteError($"warning: {warning.Code}: {warning.Message}");
        }
    }

    /// <summary>Returns true if a file has the top-level key that an included file cannot have.</summary>
    private static bool IsCampaign(string file) => new FileInfo(file) is { Exists: true, Length: > 0 }
        && File.ReadLines(file).Any(line => line.StartsWith("campaign:", StringComparison.Ordinal));

    private bool IsJson(ParseResult parsed) => parsed.GetValue(_json) || parsed.GetValue(_format) == "json";
}

using System.CommandLine;
using ScenarioGrid.Analysis.Calibration;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;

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

    /// <summary>Throws a usage error if the options conflict, or if the file must not be replaced.</summary>
    public void Check(ParseResult parsed)
    {
        var file = parsed.GetValue(_file);
        CommonOptions.Require(
            file != "-" || !IsJson(parsed), "--out - and --json both write to standard output; give --out a file");
        CommonOptions.Require(file is null or "-" || Path.GetExtension(file).ToUpperInvariant() is ".YAML" or ".YML",
            "--out must end in .yaml or .yml, so that a campaign can include the file");
        _ = Reserve(parsed);
    }

    /// <summary>Writes the YAML file if one was requested, and prints the results.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="yaml">The text that a campaign can include.</param>
    /// <param name="print">Prints the results for a reader.</param>
    /// <param name="document">The results for serialisation as JSON.</param>
    public void Write(ParseResult parsed, string yaml, Action<Terminal> print, object document)
    {
        var file = Reserve(parsed);
        file?.Write(yaml);
        if (file is { IsStandardOutput: true })
        {
            return;
        }

        Print(parsed, terminal =>
        {
            print(terminal);
            Terminal.WriteLine();
            terminal.WriteParagraph(file is null
                ? "Add --out FILE.yaml to write a file that a campaign can include."
                : $"Wrote {file.Name}. List it under 'include' in a campaign.");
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

    private OutputFile? Reserve(ParseResult parsed) =>
        parsed.GetValue(_file) is { } path ? OutputFile.Reserve(path, OutputKind.Calibration, _file.Name) : null;

    private bool IsJson(ParseResult parsed) => parsed.GetValue(_json) || parsed.GetValue(_format) == "json";
}

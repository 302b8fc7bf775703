using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Reference;
using ScenarioGrid.Storage;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The <c>init</c> command: writes a campaign file and its schema. It never overwrites a file.</summary>
internal static class InitCommand
{
    public static Command Create()
    {
        var template = new Argument<string>("template")
        {
            Description = "Template to start from: " + string.Join(", ", ExampleCampaigns.Names),
            HelpName = "template",
            DefaultValueFactory = _ => ExampleCampaigns.DefaultName,
        };
        template.CompletionSources.Add(_ => ExampleCampaigns.Names);
        var folder = new Option<string>("--dir")
        {
            Description = "Folder to write to",
            HelpName = "folder",
            DefaultValueFactory = _ => ".",
        };
        var command = new Command("init", "Create campaign.yaml and its schema from a template.\n\n"
            + "Example: scenariogrid init oracle-window --dir my-campaign")
        {
            template, folder,
        };
        command.SetAction(parsed =>
        {
            var name = parsed.GetValue(template)!;
            if (!ExampleCampaigns.Names.Contains(name))
            {
                throw new CommandException(ExitCode.NotFound,
                    $"there is no template '{name}'{Suggestion.Text(name, ExampleCampaigns.Names)}; "
                    + $"known: {string.Join(", ", ExampleCampaigns.Names)}");
            }

            Write(name, parsed.GetValue(folder)!, parsed.GetDocumentedCatalog());
            return ExitCode.Ok;
        });
        return command;
    }

    private static void Write(string template, string folder, ComponentCatalog catalog)
    {
        var campaign = Path.Combine(folder, "campaign.yaml");
        var schema = Path.Combine(folder, "scenariogrid.schema.json");
        var inputs = ExampleCampaigns.FindInputFiles(template);
        string[] files = [campaign, schema, .. inputs.Select(input => Path.Combine(folder, input))];
        foreach (var file in files)
        {
            CommonOptions.Require(!File.Exists(file),
                $"{file} exists and is not overwritten; choose another folder with --dir");
        }

        Directory.CreateDirectory(folder);
        AtomicFile.Write(schema,
            s => s.Write(System.Text.Encoding.UTF8.GetBytes(XmlDocs.CreateSchema(catalog) + "\n")));
        AtomicFile.Write(campaign, s => s.Write(ExampleCampaigns.Read(template)));
        ExampleCampaigns.WriteInputFiles(inputs, folder);
        Array.ForEach(files, Terminal.WriteLine);
        new Terminal(noColor: true).WriteMessage(
            $"next: scenariogrid plan {campaign}, then: scenariogrid run {campaign}");
    }
}

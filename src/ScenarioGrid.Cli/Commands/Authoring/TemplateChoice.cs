using System.Globalization;
using ScenarioGrid.Cli.Commands.Importing;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Web.Endpoints;

namespace ScenarioGrid.Cli.Commands.Authoring;

/// <summary>The menu of templates, and the advice for a name that is not on it.</summary>
internal static class TemplateChoice
{
    /// <summary>Shows the menu, and asks until the answer is the number or the name of a template.</summary>
    /// <param name="input">The user's answers.</param>
    /// <exception cref="CommandException">The input ends without a choice.</exception>
    public static string Ask(TextReader input)
    {
        Terminal.WriteError("What do you want to assess?");
        foreach (var (index, template) in Template.All.Index())
        {
            Terminal.WriteError($"{index + 1,4}  {template}");
        }

        while (true)
        {
            Console.Error.Write("Number or name: ");
            if (input.ReadLine()?.Trim() is not { } answer)
            {
                Console.Error.WriteLine();
                throw new CommandException(ExitCode.Usage, "name a template, as in: scenariogrid init aave-v3");
            }

            var choice = int.TryParse(answer, CultureInfo.InvariantCulture, out var number)
                ? Template.All.ElementAtOrDefault(number - 1)
                : Template.Find(answer.ToLowerInvariant());
            if (choice is not null)
            {
                return choice.Name;
            }
        }
    }

    /// <summary>Returns the message for a name that is neither a template nor an example.</summary>
    public static string DescribeUnknown(string name, ComponentCatalog catalog)
    {
        var problem = $"there is no template '{name}'";
        var kinds = catalog.Components.TryGetValue(name, out var named) ? [named] : catalog.FindByProtocol(name);
        var similar = Template.All.FirstOrDefault(template => GetFirstWord(template.Name) == GetFirstWord(name));
        if (similar is null && kinds is [var kind, ..])
        {
            var users = ExampleCampaigns.FindByUsage(kind.Name).OrderBy(user => Template.Find(user) is null);
            var start = users.FirstOrDefault() is { } first ? $". 'scenariogrid init {first}' uses it" : "";
            var canImport = ImportCommand.Create().Subcommands.Any(command => command.Name == name);
            start += canImport ? $". 'scenariogrid import {name} ADDRESS' writes a campaign from the chain" : "";
            return $"{problem}. The component for it is {kind.Name}; see 'scenariogrid explain {kind.Name}'{start}";
        }

        var hint = similar is null
            ? Suggestion.Text(name, ExampleCampaigns.Names)
            : $" (did you mean '{similar.Name}'?)";
        var templates = string.Join(", ", Template.All.Select(each => each.Name));
        return $"{problem}{hint}; besides the examples, the templates are {templates}";
    }

    private static string GetFirstWord(string name) => name.Split('-', ' ')[0].ToLowerInvariant();
}

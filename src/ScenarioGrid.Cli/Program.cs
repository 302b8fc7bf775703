using ScenarioGrid.Cli;
using ScenarioGrid.Cli.Output;

var exitCode = await ConsoleApp.RunAsync(args);
Interruption.ExitIfWorkWasAbandoned(exitCode);
return exitCode;

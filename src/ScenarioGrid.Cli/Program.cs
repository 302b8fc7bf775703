using ScenarioGrid.Cli;
using ScenarioGrid.Cli.Output;

var exitCode = await ConsoleApp.Run(args);
Interruption.ExitIfWorkWasAbandoned(exitCode);
return exitCode;
